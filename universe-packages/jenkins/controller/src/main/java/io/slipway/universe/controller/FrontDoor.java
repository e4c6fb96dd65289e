package io.slipway.universe.controller;

import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.client.SlipwayClient;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Requests of a controller to the cluster. */
final class FrontDoor {
    private static final int TIMEOUT_SECONDS = 30;

    private FrontDoor() {}

    /**
     * The URL of the front door for users. By default a task only has the address of a proxy on its agent, and asks
     * there for the leading master.
     *
     * @throws ControllerException if it cannot be found out and the proxy only accepts tasks
     */
    static String address(Map<String, String> environment) {
        String known = environment.getOrDefault("SLIPWAY_URL", "");
        boolean forTasks = !environment.getOrDefault("SLIPWAY_TOKEN", "").isBlank();
        boolean ofAgent = known.contains("://" + environment.getOrDefault("HOST", "") + ":");
        if (!forTasks && !ofAgent) {
            return known;
        }
        try {
            return leaderUrl(environment);
        } catch (ControllerException e) {
            if (forTasks) {
                throw e;
            }
            return known;
        }
    }

    private static String leaderUrl(Map<String, String> environment) {
        try {
            return new SlipwayClient(Credentials.frontDoor(environment))
                    .masters()
                    .leader()
                    .map(Master::url)
                    .filter(url -> !url.isEmpty())
                    .orElseThrow(() -> new ControllerException("there is no leading master with a known address"));
        } catch (ClientException e) {
            throw new ControllerException("cannot find out the cluster's address for users: " + e.getMessage());
        }
    }

    /**
     * Sends a request to the cluster.
     *
     * @param subject what is requested, for the error message
     * @throws ControllerException if there is no response
     */
    static HttpResponse.Full ask(HttpTransport frontDoor, HttpRequest request, String subject) {
        String problem;
        try {
            return frontDoor.send(request).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            problem = String.valueOf(e.getCause());
        } catch (TimeoutException e) {
            problem = "no response within " + TIMEOUT_SECONDS + " s";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = "interrupted";
        }
        throw new ControllerException("cannot request from the cluster: " + subject + ": " + problem);
    }
}
