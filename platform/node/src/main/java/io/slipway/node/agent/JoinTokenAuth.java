package io.slipway.node.agent;

import io.slipway.http.BearerToken;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authenticates requests at an agent's port without TLS: those with the join token come from a master, those from the
 * same machine from a task, and all others get 401.
 *
 * @param masters answers masters
 * @param tasks answers tasks
 */
public record JoinTokenAuth(BearerToken token, HttpHandler masters, HttpHandler tasks) implements HttpHandler {
    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (token.shownIn(request.headers()) == BearerToken.Shown.RIGHT) {
            return masters.handle(request);
        }
        if (isThisMachine(request.remoteAddress())) {
            return tasks.handle(request);
        }
        HttpResponse.Full answer = HttpResponse.message(
                401,
                "an agent answers only masters and its own tasks; use /agent/<agent id> at a master's API port, or"
                        + " send the join token as a bearer token");
        return CompletableFuture.completedStage(new HttpResponse.Full(
                401, answer.headers().with("WWW-Authenticate", "Bearer realm=\"slipway\""), answer.body()));
    }

    /** @param address numeric, so that no name is resolved */
    private static boolean isThisMachine(String address) {
        try {
            InetAddress from = InetAddress.getByName(address);
            return from.isLoopbackAddress() || NetworkInterface.getByInetAddress(from) != null;
        } catch (UnknownHostException | SocketException e) {
            return false;
        }
    }
}
