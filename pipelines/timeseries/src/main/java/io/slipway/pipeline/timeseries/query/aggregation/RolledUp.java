package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Track;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * One interval of {@link RollUps}, as a chunk whose points all have the time of its {@link History.Stamp}.
 *
 * @param endMs the last millisecond of the interval
 */
record RolledUp(String series, long startMs, long endMs, Summary summary) implements Chunk {
    /** Those whose stamps are in a selection. An interval that has lost its average or an extreme is left out. */
    static Cursor scan(PointSource storage, RollUps rollUps, Selection selection, History.Stamp stamp) {
        long shiftMs = stamp == History.Stamp.START ? 0 : rollUps.intervalMs() - 1;
        var starts = new Selection(selection.startMs() - shiftMs, selection.endMs() - shiftMs, selection.filter());
        Cursor counts = rollUps.counts(storage, starts);
        Map<RollUps.Part, Cursor> parts = new EnumMap<>(RollUps.Part.class);
        Deque<Chunk> ready = new ArrayDeque<>();
        return new Cursor(() -> {
            while (ready.isEmpty() && counts.hasNext()) {
                Chunk chunk = counts.next();
                join(
                        chunk,
                        rollUps.intervalMs(),
                        shiftMs,
                        part -> parts.computeIfAbsent(
                                        part, key -> storage.scan(Track.pointsOf(rollUps.name(part)), starts))
                                .take(chunk.series(), chunk.firstMs(), chunk.lastMs(), null),
                        ready);
            }
            return ready.poll();
        });
    }

    private static void join(
            Chunk chunk, long intervalMs, long shiftMs, Function<RollUps.Part, Points> parts, Deque<Chunk> joined) {
        Points counts = chunk.points();
        Points averages = parts.apply(RollUps.Part.AVG);
        Points minima = parts.apply(RollUps.Part.MIN);
        Points maxima = parts.apply(RollUps.Part.MAX);
        Points sums = parts.apply(RollUps.Part.SUM);
        Points shown = shiftMs == 0 ? averages : parts.apply(RollUps.Part.LAST);
        for (int i = 0; i < counts.size(); i++) {
            long startMs = counts.time(i);
            long count = (long) counts.number(i);
            double average = at(averages, startMs, Double.NaN);
            double min = at(minima, startMs, Double.NaN);
            double max = at(maxima, startMs, Double.NaN);
            if (count > 0 && startMs % intervalMs == 0 && !Double.isNaN(average + min + max)) {
                double value = at(shown, startMs, average);
                var summary = new Summary(
                        startMs + shiftMs,
                        startMs + shiftMs,
                        count,
                        at(sums, startMs, average * count),
                        min,
                        max,
                        value,
                        value);
                joined.add(new RolledUp(chunk.series(), startMs, startMs + intervalMs - 1, summary));
            }
        }
    }

    /** The same interval with other points. */
    RolledUp with(Summary points, History.Stamp stamp) {
        double value = stamp == History.Stamp.START ? points.sum() / points.count() : points.last();
        return new RolledUp(
                series,
                startMs,
                endMs,
                new Summary(
                        firstMs(), lastMs(), points.count(), points.sum(), points.min(), points.max(), value, value));
    }

    private static double at(Points points, long atMs, double otherwise) {
        int index = points.indexOf(atMs, "");
        return index < 0 ? otherwise : points.number(index);
    }

    @Override
    public long firstMs() {
        return summary.firstMs();
    }

    @Override
    public long lastMs() {
        return summary.lastMs();
    }

    @Override
    public long count() {
        return summary.count();
    }

    @Override
    public boolean hasDetails() {
        return false;
    }

    @Override
    public Points points() {
        return new Points(new long[] {firstMs()}, new double[] {summary.last()}, null, null, null);
    }

    @Override
    public void summarize(LongUnaryOperator intervalEnd, Consumer<Summary> summaries) {
        summaries.accept(summary);
    }
}
