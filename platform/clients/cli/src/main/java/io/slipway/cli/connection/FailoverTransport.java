package io.slipway.cli.connection;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.Failures;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests to any of the masters of a cluster. A request goes to the master that responded last. It goes to the
 * next one if there is no connection, if the master knows no leader (503 with {@code Retry-After}, nothing was
 * changed), or if a GET fails. A change that may have been carried out is not sent to another master. Thread-safe.
 */
final class FailoverTransport implements HttpTransport {
    private final List<HttpTransport> masters;
    private final AtomicInteger last = new AtomicInteger();

    /** @param masters at least one */
    FailoverTransport(List<HttpTransport> masters) {
        this.masters = List.copyOf(masters);
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return send(request, last.get(), masters.size());
    }

    private CompletableFuture<HttpResponse.Full> send(HttpRequest request, int index, int left) {
        int next = (index + 1) % masters.size();
        return masters.get(index)
                .send(request)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        if (left > 1 && isSkipped(request, answer)) {
                            // this response says more than a failed connection to the others
                            return send(request, next, left - 1).exceptionally(unreached -> answer);
                        }
                        last.set(index);
                        return CompletableFuture.completedFuture(answer);
                    }
                    Throwable cause = Failures.cause(failure);
                    return left > 1 && notConnected(cause)
                            ? send(request, next, left - 1)
                            : CompletableFuture.<HttpResponse.Full>failedFuture(cause);
                })
                .thenCompose(answer -> answer);
    }

    /** Whether the master knows no leader, or failed to answer a request that changes nothing. */
    private static boolean isSkipped(HttpRequest request, HttpResponse answer) {
        boolean knowsNoLeader =
                answer.status() == 503 && answer.headers().first("Retry-After").isPresent();
        return knowsNoLeader || (request.method().equals("GET") && answer.status() >= 500);
    }

    private static boolean notConnected(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof ConnectException
                || cause instanceof HttpConnectTimeoutException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException
                || (cause instanceof SocketTimeoutException
                        && String.valueOf(cause.getMessage()).startsWith("Connect"));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return masters.get(last.get()).stream(request, listener);
    }
}
