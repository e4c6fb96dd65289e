package io.slipway.pipeline.timeseries.ingest;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Writes the points of one request. Not thread-safe. */
public final class PointWriter {
    /** How many points of a request are kept in memory at a time. */
    public static final int BATCH_POINTS = 25_000;

    private final Store store;
    private final Map<String, Set<Bucket>> uncorrected = new HashMap<>();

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
        if (!points.isEmpty()) {
            StoreException.await(to.apply(withKeys(points)));
        }
    }

    private List<StoredPoint> withKeys(List<Point> points) {
        Layouts layouts = store.layouts();
        List<StoredPoint> stored = new ArrayList<>(points.size());
        Tags lastTags = Tags.NONE;
        StoredPoint placed = null;
        for (Point point : points) {
            placed = placed != null && placed.metric().equals(point.metric()) && lastTags.equals(point.tags())
                    ? placed.at(point.atMs(), point.value())
                    : StoredPoint.of(point, layouts);
            lastTags = point.tags();
            if (layouts.of(point.metric()).identity() != null) {
                placed = placed.withVersion(store.nextVersionUs());
                uncorrected
                        .computeIfAbsent(point.metric(), metric -> new HashSet<>())
                        .add(placed.bucket());
            }
            stored.add(placed);
        }
        return stored;
    }
}
