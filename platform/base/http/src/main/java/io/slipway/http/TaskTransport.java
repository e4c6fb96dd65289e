package io.slipway.http;

import java.util.concurrent.CompletableFuture;

/**
 * Sends requests from a task to the front door, optionally as a service account. With TLS, the task sends its own token
 * to its agent, and the account's in a separate field, which the agent forwards; without TLS, it only sends the
 * account's token. Thread-safe.
 */
public final class TaskTransport implements HttpTransport {
    private static final String FIELD = "X-Slipway-Account";

    private final HttpTransport transport;
    private final String account;

    private TaskTransport(HttpTransport transport, String account) {
        this.transport = transport;
        this.account = account;
    }

    /**
     * Creates the transport.
     *
     * @param network a transport to the address in the task's environment ({@code SLIPWAY_URL})
     * @param task the task's own token ({@code SLIPWAY_TOKEN}); empty if it has none
     * @param account the token of a service account; empty to use the task's own permissions
     */
    public static HttpTransport of(HttpTransport network, String task, String account) {
        String shown = task.isEmpty() ? account : task;
        HttpTransport authorized = shown.isEmpty() ? network : new AuthorizedTransport(network, "token=" + shown);
        return task.isEmpty() || account.isEmpty() ? authorized : new TaskTransport(authorized, "token=" + account);
    }

    private HttpRequest named(HttpRequest request) {
        return request.withHeaders(request.headers().with(FIELD, account));
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return transport.send(named(request));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(named(request), listener);
    }
}
