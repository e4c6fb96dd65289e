package io.slipway.agent.container.process;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Slow work whose result is the same for all who ask at one time. Those who ask while it runs share its next run, so
 * nobody gets a result from before the call. Results are not kept. Thread-safe.
 */
final class SharedResult<T> {
    private final Supplier<T> work;
    private final Object running = new Object();
    private @Nullable CompletableFuture<T> next;

    SharedResult(Supplier<T> work) {
        this.work = work;
    }

    /** Blocks. */
    T next() {
        CompletableFuture<T> shared;
        boolean first;
        synchronized (this) {
            first = next == null;
            shared = next == null ? new CompletableFuture<>() : next;
            next = shared;
        }
        if (first) {
            synchronized (running) {
                synchronized (this) {
                    next = null;
                }
                shared.completeAsync(work, Runnable::run);
            }
        }
        return shared.join();
    }
}
