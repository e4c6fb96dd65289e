package io.slipway.pipeline.batch;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.spark.sql.connector.read.PartitionReader;
import org.jspecify.annotations.Nullable;

/** Lets Spark pull the rows that the store pushes. A thread reads ahead, by a few thousand rows at most. */
final class Handover<T> implements PartitionReader<T> {
    private static final int BATCH_ROWS = 1024;

    /** An empty batch is the end. */
    private final BlockingQueue<List<T>> batches = new ArrayBlockingQueue<>(4);

    private volatile boolean closed;
    private volatile @Nullable Throwable failure;
    private List<T> current = List.of();
    private int index;
    private boolean ended;

    private Handover() {}

    /** @param source passes its rows to a taker, until that returns false */
    static <T> Handover<T> start(Consumer<Predicate<T>> source) {
        Handover<T> handover = new Handover<>();
        Daemons.start("timeseries-read", () -> handover.fill(source));
        return handover;
    }

    private void fill(Consumer<Predicate<T>> source) {
        List<T> rows = new ArrayList<>();
        try {
            source.accept(row -> {
                rows.add(row);
                if (rows.size() == BATCH_ROWS) {
                    put(List.copyOf(rows));
                    rows.clear();
                }
                return !closed;
            });
            if (!rows.isEmpty()) {
                put(rows);
            }
        } catch (Throwable e) { // whatever it is, the rows so far must not count as all
            failure = e;
        }
        put(List.of());
    }

    private void put(List<T> batch) {
        try {
            if (!closed) {
                batches.put(batch);
            }
        } catch (InterruptedException e) {
            failure = e;
            close();
            batches.add(List.of());
        }
    }

    @Override
    public boolean next() throws IOException {
        if (!ended && ++index >= current.size()) {
            try {
                current = batches.take();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for points", e);
            }
            index = 0;
            ended = current.isEmpty();
        }
        Throwable failed = failure;
        if (failed != null) {
            throw new IOException("cannot read the points: " + failed, failed);
        }
        return !ended;
    }

    @Override
    public T get() {
        return current.get(index);
    }

    /** Makes room for the batch with which the thread may be waiting; it then sees that it is to stop. */
    @Override
    public void close() {
        closed = true;
        batches.clear();
    }
}
