package io.slipway.pipeline.timeseries.query;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Writes the points of one request in batches per partition, with a limited number in flight. Not thread-safe. */
public final class PointWriter {
    private static final int BATCH_ROWS = 100;
    private static final int MAX_BYTES = 36 * 1024;
    private static final int MAX_IN_FLIGHT = 32;

    private record Key(String series, Bucket bucket) {}

    private final Store store;
    private final Map<String, Set<Bucket>> uncorrected = new HashMap<>();
    private final Deque<CompletableFuture<Void>> inFlight = new ArrayDeque<>();

    /** @param store the destination */
    public PointWriter(Store store) {
        this.store = store;
    }

    /**
     * Writes all points and waits until they are stored. Of several with the same key, the last is kept.
     *
     * @throws StoreException if some points could not be stored; others may have been
     */
    public void write(List<Point> points) {
        write(points, store::write);
    }

    /** As {@link #write}, for {@link Store#writeEnds}. */
    public void writeEnds(List<Point> ends) {
        write(ends, store::writeEnds);
    }

    /** Removes the points that those written so far correct. Reads all points of their buckets. */
    public void removeSuperseded() {
        uncorrected.forEach((metric, buckets) -> buckets.forEach(bucket -> store.removeSuperseded(metric, bucket)));
        uncorrected.clear();
    }

    private void write(List<Point> points, Function<List<StoredPoint>, CompletionStage<Void>> to) {
        inFlight.clear(); // left by a call that failed
        Layouts layouts = store.layouts();
        Map<Key, Map<List<Object>, StoredPoint>> partitions = new LinkedHashMap<>();
        for (Point point : points) {
            StoredPoint placed = StoredPoint.of(point, layouts);
            if (layouts.of(point.metric()).identity() != null) {
                placed = placed.withVersion(store.nextVersionUs());
                uncorrected
                        .computeIfAbsent(point.metric(), metric -> new HashSet<>())
                        .add(placed.bucket());
            }
            partitions
                    .computeIfAbsent(new Key(placed.series(), placed.bucket()), key -> new LinkedHashMap<>())
                    .put(List.of(placed.atMs(), placed.detail()), placed);
        }
        for (Map<List<Object>, StoredPoint> rows : partitions.values()) {
            var batch = new ArrayList<StoredPoint>();
            int bytes = 0;
            for (StoredPoint row : rows.values()) {
                if (batch.size() == BATCH_ROWS || (!batch.isEmpty() && bytes + row.sizeBytes() > MAX_BYTES)) {
                    send(batch, to);
                    batch = new ArrayList<>();
                    bytes = 0;
                }
                batch.add(row);
                bytes += row.sizeBytes();
            }
            send(batch, to);
        }
        while (!inFlight.isEmpty()) {
            awaitOldest();
        }
    }

    private void send(List<StoredPoint> batch, Function<List<StoredPoint>, CompletionStage<Void>> to) {
        if (inFlight.size() == MAX_IN_FLIGHT) {
            awaitOldest();
        }
        inFlight.add(to.apply(batch).toCompletableFuture());
    }

    private void awaitOldest() {
        try {
            inFlight.remove().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure ? failure : e;
        }
    }
}
