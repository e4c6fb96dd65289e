package io.slipway.endpoints;

import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;

/** The cluster's Prometheus, which the masters' setting {@code prometheus-url} names. Thread-safe. */
@FunctionalInterface
public interface Prometheus {
    /** Without the setting. */
    Prometheus NONE = query -> CompletableFuture.failedFuture(
            new IllegalStateException("the masters know no Prometheus; give them the setting prometheus-url"));

    /**
     * The present value of a query; empty if it has no series or is not a number. It fails within 10 s, with a message
     * for users, if the query is wrong, has several series, or gets no answer.
     */
    CompletableFuture<OptionalDouble> value(String query);
}
