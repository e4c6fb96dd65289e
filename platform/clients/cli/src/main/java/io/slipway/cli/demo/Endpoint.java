package io.slipway.cli.demo;

import io.slipway.cli.connection.Context;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The HTTP endpoint of a task.
 *
 * @param url without a path
 * @param transport the connection to it
 */
record Endpoint(String url, HttpTransport transport) {
    private static final int TIMEOUT_SECONDS = 30;

    /** The first port of a running task. */
    static Optional<Endpoint> of(Context context, Task task) {
        return of(context, task, 0);
    }

    /** A port of a running task, by its index. */
    static Optional<Endpoint> of(Context context, Task task, int port) {
        if (!task.running() || port < 0 || task.ports().size() <= port) {
            return Optional.empty();
        }
        String url = "http://" + task.host() + ":" + task.ports().get(port);
        return Optional.of(new Endpoint(url, context.transports().to(URI.create(url), Optional.empty())));
    }

    /** Sends a GET; empty unless the response is 200 with JSON. */
    Optional<Json> get(String path) {
        return send(HttpRequest.get(path)).filter(Reply::ok).map(Reply::body);
    }

    /** Sends a POST and returns the response, also an error; empty if it is not JSON. */
    Optional<Reply> post(String path, Json body) {
        return send(HttpRequest.json("POST", path, body.toString()));
    }

    /** A response with any status. */
    record Reply(int status, Json body) {
        boolean ok() {
            return status == 200;
        }
    }

    private Optional<Reply> send(HttpRequest request) {
        try {
            HttpResponse.Full answer = transport.send(request).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return Optional.of(new Reply(answer.status(), Json.parse(answer.body())));
        } catch (ExecutionException | TimeoutException | JsonException e) {
            return Optional.empty(); // not running yet, or no longer: callers retry
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
