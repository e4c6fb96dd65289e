package io.slipway.pipeline.timeseries.retention;

import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.RollUps.Part;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Changes complete roll-ups. A sum that has got late points does not show it, so adding them could not be repeated
 * after a failure. The new span, sum and count are therefore first noted in the metric of spans, 1, 2 and 3 ms after
 * the start of their interval, and {@link #finish} copies them from there. Not thread-safe.
 */
final class RollUpChanges {
    private static final int BATCH_POINTS = 20_000;
    private static final List<Part> NOTED = List.of(Part.SPAN, Part.SUM, Part.COUNT);

    /** Adding the same points to them again does no harm. */
    private static final List<Part> REPEATABLE = List.of(Part.MIN, Part.MAX, Part.LAST);

    private final Store store;
    private final Selection old;
    private final List<Point> parts = new ArrayList<>();
    private final List<Point> notes = new ArrayList<>();
    private final Set<RollUps> noted = new HashSet<>();
    private long written;

    /** @param old a part of one bucket */
    RollUpChanges(Store store, Selection old) {
        this.store = store;
        this.old = old;
    }

    void add(RollUps rollUps, Tags tags, Summary summary) {
        long startMs = rollUps.startOf(summary.firstMs());
        for (Part part : REPEATABLE) {
            parts.add(new Point(rollUps.name(part), tags, startMs, rollUps.value(part, summary)));
        }
        for (int i = 0; i < NOTED.size(); i++) {
            notes.add(new Point(rollUps.name(Part.SPAN), tags, startMs + 1 + i, rollUps.value(NOTED.get(i), summary)));
        }
        noted.add(rollUps);
        written += Part.values().length;
        if (notes.size() >= BATCH_POINTS) {
            flush();
        }
    }

    private void flush() {
        write(parts);
        write(notes);
    }

    /** Completes all that was added. Returns the number of points that have changed. */
    long finish() {
        flush();
        noted.forEach(this::finish);
        return written;
    }

    /** Completes the noted changes, also those of a run that has failed, and drops notes that are incomplete. */
    void finish(RollUps rollUps) {
        Track track = Track.pointsOf(rollUps.name(Part.SPAN));
        List<Point> spans = new ArrayList<>();
        List<Point> others = new ArrayList<>();
        List<Deletion> done = new ArrayList<>();
        Runnable apply = () -> {
            write(spans); // first, so that no query counts late points twice
            write(others);
            store.storage().delete(track, done);
            done.clear();
        };
        for (Cursor chunks = store.storage().scan(track, old); chunks.hasNext(); ) {
            String series = Objects.requireNonNull(chunks.peek()).series();
            Points points = chunks.take(series, old.startMs(), old.endMs(), null);
            for (int i = 0; i < points.size(); i++) {
                long startMs = rollUps.startOf(points.time(i));
                if (points.time(i) != startMs) {
                    Points note = points.between(startMs + 1, startMs + NOTED.size());
                    if (note.size() == NOTED.size()) {
                        BiFunction<Part, Value, Point> part =
                                (one, value) -> new Point(rollUps.name(one), Tags.parse(series), startMs, value);
                        spans.add(part.apply(Part.SPAN, note.value(0)));
                        others.add(part.apply(Part.SUM, note.value(1)));
                        others.add(part.apply(Part.AVG, Value.finite(note.number(1) / note.number(2))));
                        others.add(part.apply(Part.COUNT, note.value(2)));
                    }
                    done.add(Deletion.between(series, startMs + 1, startMs + NOTED.size()));
                    i += Math.max(0, note.size() - 1);
                }
            }
            if (others.size() >= BATCH_POINTS) {
                apply.run();
            }
        }
        if (!done.isEmpty()) {
            apply.run();
        }
    }

    private void write(List<Point> points) {
        new PointWriter(store).write(points);
        points.clear();
    }
}
