package io.slipway.pipeline.timeseries.ingest;

import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Stores the points of one request in batches while they are parsed. Those of plain series stay in columns all the way
 * to the log. Its methods throw a {@link StoreException} if some points could not be stored. Not thread-safe.
 */
public final class PointStream {
    private final Store store;
    private final LongAdder written;
    private final PointWriter writer;
    private final Map<Track, Samples> samples = new LinkedHashMap<>();
    private final Map<Track, Samples> endSamples = new LinkedHashMap<>();
    private final List<Point> points = new ArrayList<>();
    private final List<Point> ends = new ArrayList<>();
    private Layouts layouts;
    private int waiting;
    private int waitingEnds;

    /** @param written counts the stored points */
    public PointStream(Store store, LongAdder written) {
        this.store = store;
        this.written = written;
        writer = new PointWriter(store);
        layouts = store.layouts();
    }

    /** Adds a valid point or end, whose value is given as for {@link Value#ofBits}. */
    public void add(Track track, SeriesKey series, long atMs, boolean whole, long bits) {
        if (series.hasDetails() || layouts.of(track.metric()).hasDetail()) {
            (track.ends() ? ends : points)
                    .add(new Point(track.metric(), series.tags(), atMs, Value.ofBits(whole, bits)));
        } else {
            (track.ends() ? endSamples : samples)
                    .computeIfAbsent(track, key -> new Samples())
                    .add(series, atMs, whole, bits);
        }
        waitingEnds += track.ends() ? 1 : 0;
        count();
    }

    /** Adds a point with {@link Details}. */
    public void addDetailed(Point point) {
        points.add(point);
        count();
    }

    private void count() {
        if (++waiting == PointWriter.BATCH_POINTS) {
            flush();
        }
    }

    /** Returns when all that were added are stored. */
    public void flush() {
        // The ends first, so that no query sees a series together with its successor.
        writer.writeEnds(ends);
        write(endSamples);
        writer.write(points);
        write(samples);
        written.add(waiting - waitingEnds);
        ends.clear();
        points.clear();
        waiting = 0;
        waitingEnds = 0;
        layouts = store.layouts();
    }

    private void write(Map<Track, Samples> tracks) {
        if (!tracks.isEmpty()) {
            StoreException.await(store.writeSamples(tracks));
            tracks.clear();
        }
    }
}
