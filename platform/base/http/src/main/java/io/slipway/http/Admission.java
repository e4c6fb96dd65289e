package io.slipway.http;

import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of requests in progress, and refuses more with 429. Streams count until they begin. Requests about
 * the state of the process are always accepted. Thread-safe.
 *
 * <p>The wrapped handler must not fail: put a {@link SafeHandler} in between.
 */
public final class Admission implements HttpHandler {
    /** The metrics. */
    public static final List<Meter> METERS = List.of(
            Meter.counter("http.requests.refused", "Requests refused because too many were in progress."),
            Meter.gauge("http.requests.limit", "The maximum number of requests in progress."));

    private static final Set<String> ALWAYS = Set.of("/ping", "/metrics", "/metrics/prometheus", "/system/process");

    private final HttpHandler handler;
    private final int most;
    private final Metrics metrics;
    private final AtomicInteger waiting = new AtomicInteger();

    /** @param most the maximum number of requests in progress, at least 1 */
    public Admission(HttpHandler handler, int most, Metrics metrics) {
        this.handler = handler;
        this.most = most;
        this.metrics = metrics;
        metrics.declare(METERS);
        metrics.gauge("http.requests.limit", () -> most);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (ALWAYS.contains(request.path())) {
            return handler.handle(request);
        }
        if (waiting.incrementAndGet() > most) {
            waiting.decrementAndGet();
            metrics.count("http.requests.refused");
            return CompletableFuture.completedFuture(Overload.answer(most + " requests are already in progress"));
        }
        return handler.handle(request).whenComplete((answer, failure) -> waiting.decrementAndGet());
    }
}
