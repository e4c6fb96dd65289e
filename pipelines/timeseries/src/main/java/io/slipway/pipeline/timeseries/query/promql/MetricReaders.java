package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.runtime.loop.Daemons;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Reads several metrics at a time. A selector without a name needs the index of each of thousands of metrics, and most
 * of that time is spent waiting for the store. Thread-safe.
 */
final class MetricReaders {
    private static final int THREADS = 16;

    /** Each request queues at most {@link #THREADS} reads. Idle threads end, so there is nothing to close. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            java.util.concurrent.TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.named("read"));

    MetricReaders() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Passes the results of {@code read} to {@code results}, in order and on the calling thread. */
    <T> void forEach(List<String> metrics, Function<String, T> read, BiConsumer<String, T> results) {
        Executor executor = metrics.size() == 1 ? Runnable::run : threads;
        Deque<CompletableFuture<T>> started = new ArrayDeque<>();
        Iterator<String> unread = metrics.iterator();
        for (String metric : metrics) {
            while (unread.hasNext() && started.size() < THREADS) {
                String next = unread.next();
                started.add(CompletableFuture.supplyAsync(() -> read.apply(next), executor));
            }
            try {
                results.accept(metric, started.remove().join());
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }
    }
}
