package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs many writes without overrunning a connection. */
public final class Writes {
    /** How many are started together. */
    public static final int AT_ONCE = 32;

    private Writes() {}

    /** Starts them some at a time. The future completes when all have, or after the first group with a failure. */
    public static CompletableFuture<Void> all(List<Supplier<CompletableFuture<?>>> writes) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < writes.size(); from += AT_ONCE) {
            var group = writes.subList(from, Math.min(writes.size(), from + AT_ONCE));
            done = done.thenCompose(before ->
                    CompletableFuture.allOf(group.stream().map(Supplier::get).toArray(CompletableFuture[]::new)));
        }
        return done;
    }
}
