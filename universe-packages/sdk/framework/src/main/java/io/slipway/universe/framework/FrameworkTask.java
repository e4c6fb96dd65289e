package io.slipway.universe.framework;

import io.slipway.framework.HttpSchedulerGateway;
import io.slipway.http.DoorProof;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.TaskTransport;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The task that a framework's program runs in, and its connection to the cluster.
 *
 * @param app its app: {@code MARATHON_APP_ID}
 * @param frontDoor the cluster's front door: {@code SLIPWAY_URL}
 * @param token the task's token for the front door: {@code SLIPWAY_TOKEN}; empty if there is none
 * @param account the token of a service account, for clusters with logins: {@code SLIPWAY_ACCOUNT_TOKEN}; empty if
 *     there is none
 * @param host the program's address for other tasks: {@code HOST}
 * @param port the port of its API: {@code PORT_API}
 * @param guarded whether the cluster has logins, and the app's definition makes the front door vouch for requests with
 *     the account's token: {@code SERVICE_GUARDED}
 * @param sharing the defaults for the tasks that it starts
 */
public record FrameworkTask(
        String app,
        URI frontDoor,
        String token,
        String account,
        String host,
        int port,
        boolean guarded,
        Sharing sharing) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Reads the variables.
     *
     * @param app for a program that is started by hand
     * @param problems gets what is invalid; then the result must not be used
     */
    public static FrameworkTask of(Environment environment, String app, Problems problems) {
        String frontDoor = environment.text("SLIPWAY_URL", "");
        boolean isUrl = frontDoor.matches("https?://[^/\\s]+/?");
        problems.check(
                isUrl,
                "SLIPWAY_URL is '" + frontDoor + "', expected the address of an API port such as"
                        + " http://127.0.0.1:7070; tasks of Slipway have this variable");
        String port = environment.text("PORT_API", "");
        boolean isPort = port.matches("[0-9]{1,5}") && Integer.parseInt(port) <= 65_535;
        problems.check(isPort, "PORT_API is '" + port + "', expected a port number; the app needs a port named api");
        return new FrameworkTask(
                environment.text("MARATHON_APP_ID", app),
                URI.create(isUrl ? frontDoor : ""),
                environment.text("SLIPWAY_TOKEN", ""),
                environment.text("SLIPWAY_ACCOUNT_TOKEN", ""),
                environment.text("HOST", "127.0.0.1"),
                isPort ? Integer.parseInt(port) : 0,
                environment.text("SERVICE_GUARDED", "").equals("true"),
                Sharing.of(environment, problems));
    }

    /** The address of the program's API for other tasks. */
    public String address() {
        return "http://" + host + ":" + port;
    }

    /** Where the API listens. A node at a loopback address, as on a laptop, offers it to no other machine. */
    public String listensOn() {
        return host.matches("127(\\.[0-9]+){3}|::1|localhost") ? host : "0.0.0.0";
    }

    /** The role if none is set: in a group that of the top-level one, so that tasks count for the team's quota. */
    public String role(String outsideGroups) {
        List<String> path = PathId.absolute(app).segments();
        return path.size() > 1 ? path.get(0) : outsideGroups;
    }

    /** What the ids of its tasks begin with. It names the app, whose team may then read their files. */
    public String taskPrefix() {
        return guarded ? String.join("_", PathId.absolute(app).segments()) + "@" : "";
    }

    /** The id of a task without its {@link #taskPrefix}. */
    public static String name(String task) {
        return task.substring(task.indexOf('@') + 1);
    }

    /** With logins, keeps others from using the API at the program's own port, except for what is {@code open}. */
    public HttpHandler guard(HttpHandler api, Predicate<HttpRequest> open) {
        return guarded
                ? DoorProof.required(account, open.or(request -> request.path().matches("/health|/metrics")), api)
                : api;
    }

    /** Requests to the front door, with the program's tokens. */
    public HttpTransport cluster() {
        return connect(frontDoor);
    }

    /** The scheduler API of the cluster's master. */
    public SchedulerGateway gateway(EventLoop on) {
        return new HttpSchedulerGateway(frontDoor, this::connect, on);
    }

    /** Requests to another server, without tokens. */
    public static HttpTransport server(URI address) {
        return new NetworkTransport(address, CONNECT_TIMEOUT, RESPONSE_TIMEOUT);
    }

    private HttpTransport connect(URI address) {
        return TaskTransport.of(server(address), token, account);
    }
}
