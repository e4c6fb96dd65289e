package io.slipway.pipeline.timeseries.storage.compaction;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.runtime.loop.Daemons;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Works on many buckets or tracks at a time. Each has few points then, and mostly waits for Cassandra's disk. */
final class Parallel {
    private static final int MANY = 30;
    private static final int THREADS = 8;

    private Parallel() {}

    static int threadsFor(Collection<?> items) {
        return items.size() > MANY ? THREADS : 1;
    }

    /** As {@link StoreException#tryEach}. */
    static <T> void tryEach(Collection<T> items, int threads, Consumer<T> work) {
        if (threads == 1) {
            StoreException.tryEach(items, work);
            return;
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads, Daemons.named("compaction"));
        var started = items.stream()
                .map(item -> CompletableFuture.runAsync(() -> work.accept(item), pool))
                .toList();
        pool.shutdown();
        StoreException.tryEach(started, StoreException::await);
    }
}
