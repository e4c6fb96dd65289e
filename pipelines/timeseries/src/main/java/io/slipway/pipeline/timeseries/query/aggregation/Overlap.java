package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * An interval that has both a roll-up and points: before these are deleted, or if they came late. Points before the
 * roll-up's first and after its last are certainly new, and are added. Those in between may be repetitions, and only
 * count if they can be all of its points. So nothing is counted twice.
 *
 * @param summary that of the interval, with the times of its first and last point if it {@code changes}
 * @param changes whether that differs from the stored roll-up
 * @param replaced whether it is made of the points alone
 * @param doubtful the points that it does not count, unless they repeat others
 */
public record Overlap(
        RollUps rollUps, String series, Summary summary, boolean changes, boolean replaced, Points doubtful) {
    /** Sums differ by the order of their additions. */
    private static final double TOLERANCE = 1e-9;

    /** @param span the part {@link RollUps.Part#SPAN}; null for a roll-up of an earlier release */
    static Overlap of(RollUps rollUps, RolledUp rolled, @Nullable Value span, Points points) {
        Summary stored = rolled.summary();
        Summary all = points.summary(0, points.size());
        Points none = points.slice(0, 0);
        if (!(span instanceof Value.Whole whole)) {
            boolean same = isSame(stored, all);
            return new Overlap(
                    rollUps, rolled.series(), stored, false, points.size() >= stored.count(), same ? none : points);
        }
        long firstMs = rolled.startMs() + whole.number() / rollUps.intervalMs();
        long lastMs = rolled.startMs() + whole.number() % rollUps.intervalMs();
        int from = points.countBefore(firstMs, "");
        int to = points.countUpTo(lastMs, null);
        if (to - from >= stored.count() && points.time(from) == firstMs && points.time(to - 1) == lastMs) {
            return new Overlap(rollUps, rolled.series(), all, !isSame(stored, all), true, none);
        }
        var summary = new Summary(
                firstMs,
                lastMs,
                stored.count(),
                stored.sum(),
                stored.min(),
                stored.max(),
                stored.first(),
                stored.last());
        summary = from == 0 ? summary : points.summary(0, from).plus(summary);
        summary = to == points.size() ? summary : summary.plus(points.summary(to, points.size()));
        return new Overlap(
                rollUps, rolled.series(), summary, summary.count() > stored.count(), false, points.slice(from, to));
    }

    private static boolean isSame(Summary stored, Summary points) {
        double scale = stored.count() * Math.max(Math.abs(stored.min()), Math.abs(stored.max()));
        return stored.count() == points.count()
                && stored.min() == points.min()
                && stored.max() == points.max()
                && Math.abs(stored.sum() - points.sum()) <= TOLERANCE * scale;
    }
}
