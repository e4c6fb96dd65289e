package io.slipway.cli.connection;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.Failures;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests to any of the masters of a cluster. A request goes to the master that responded last, at first to a
 * ping. It goes to the next one if there is no connection, if the master knows no leader (503 with {@code Retry-After},
 * nothing was changed), or if a GET fails. A change that may have been carried out is not sent to another master.
 * An answer from a master without a leader only counts if no other has a better one. Thread-safe.
 */
public final class FailoverTransport implements HttpTransport {
    /** After so long the next master is asked too. */
    private static final long PING_PATIENCE_MS = 1_000;

    private static final long PING_LIMIT_MS = 10_000;

    /** Masters that are down take seconds each, so only one in so many stale answers makes it ask the others. */
    private static final int STALE_ANSWERS = 20;

    private final List<HttpTransport> masters;
    private final AtomicInteger last = new AtomicInteger(-1);
    private final AtomicInteger stale = new AtomicInteger();

    /** @param masters at least one */
    public FailoverTransport(List<HttpTransport> masters) {
        this.masters = List.copyOf(masters);
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return send(request, preferred(), masters.size())
                .thenCompose(answer -> request.method().equals("GET")
                                && isStale(answer)
                                && stale.getAndIncrement() % STALE_ANSWERS == 0
                        ? fresher(request, answer, last.get() + 1, masters.size() - 1)
                        : CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<HttpResponse.Full> fresher(
            HttpRequest request, HttpResponse.Full known, int next, int left) {
        if (left == 0) {
            return CompletableFuture.completedFuture(known);
        }
        int index = next % masters.size();
        return masters.get(index).send(request).exceptionally(failure -> known).thenCompose(answer -> {
            if (isStale(answer) || answer.status() >= 500) {
                return fresher(request, known, index + 1, left - 1);
            }
            last.set(index);
            stale.set(0);
            return CompletableFuture.completedFuture(answer);
        });
    }

    private static boolean isStale(HttpResponse answer) {
        return answer.headers().first("X-Slipway-Stale").isPresent();
    }

    /** The index of the master to try first. Blocks the first time: one that hangs must not get a change. */
    synchronized int preferred() {
        if (last.get() < 0) {
            last.set(masters.size() == 1 ? 0 : firstToAnswer());
        }
        return last.get();
    }

    private int firstToAnswer() {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        List<CompletableFuture<?>> pings = new ArrayList<>();
        while (pings.size() < masters.size() && !first.isDone()) {
            int index = pings.size();
            CompletableFuture<?> ping = CompletableFuture.supplyAsync(
                            () -> masters.get(index)
                                    .send(HttpRequest.get("/ping"))
                                    .join(),
                            work -> Daemons.start("ping", work))
                    .handle((answer, failure) -> failure == null && first.complete(index));
            pings.add(ping);
            CompletableFuture.anyOf(first, ping)
                    .completeOnTimeout(false, PING_PATIENCE_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        CompletableFuture<?> _ =
                CompletableFuture.allOf(pings.toArray(CompletableFuture[]::new)).thenRun(() -> first.complete(0));
        return first.completeOnTimeout(0, PING_LIMIT_MS, TimeUnit.MILLISECONDS).join();
    }

    private CompletableFuture<HttpResponse.Full> send(HttpRequest request, int index, int left) {
        int next = (index + 1) % masters.size();
        return masters.get(index)
                .send(request)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        if (left > 1 && isSkipped(request, answer)) {
                            // this response says more than a failed connection to the others
                            return send(request, next, left - 1)
                                    .exceptionallyCompose(later ->
                                            request.method().equals("GET") || notConnected(Failures.cause(later))
                                                    ? CompletableFuture.completedFuture(answer)
                                                    : CompletableFuture.failedFuture(later));
                        }
                        last.set(index);
                        return CompletableFuture.completedFuture(answer);
                    }
                    Throwable cause = Failures.cause(failure);
                    return left > 1 && (notConnected(cause) || request.method().equals("GET"))
                            ? send(request, next, left - 1)
                                    .exceptionallyCompose(later ->
                                            CompletableFuture.failedFuture(notConnected(cause) ? later : cause))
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
        // A stream is opened again when its master has gone, so the last one is not trusted.
        return masters.get(firstToAnswer()).stream(request, listener);
    }
}
