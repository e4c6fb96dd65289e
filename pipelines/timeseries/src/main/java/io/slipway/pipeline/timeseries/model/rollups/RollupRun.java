package io.slipway.pipeline.timeseries.model.rollups;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A run of the batch program.
 *
 * @param finished null while it runs, and for ever if it was interrupted
 * @param zone the time zone of the days
 * @param tag the tag by which points are counted
 * @param cellDegrees height and width of the cells
 * @param points the number of all points
 * @param located the number of points with a location
 */
public record RollupRun(
        UUID id,
        Instant started,
        @Nullable Instant finished,
        String zone,
        String tag,
        BigDecimal cellDegrees,
        long points,
        long located) {
    /** After this time without an end, a run counts as interrupted. */
    private static final Duration MAX_RUN = Duration.ofDays(1);

    /** The run whose result is visible: the newest one that has finished; null if there is none. */
    public static @Nullable RollupRun visible(List<RollupRun> newestFirst) {
        return newestFirst.stream()
                .filter(run -> run.finished != null)
                .findFirst()
                .orElse(null);
    }

    /**
     * The runs whose rows can be removed: interrupted ones, and finished ones before the visible run. The visible run's
     * predecessor is kept, because a request may be reading it.
     */
    public static List<RollupRun> obsolete(List<RollupRun> newestFirst, Instant now) {
        List<RollupRun> kept = newestFirst.stream()
                .filter(run -> run.finished != null)
                .limit(2)
                .toList();
        return newestFirst.stream()
                .filter(run -> !kept.contains(run))
                .filter(run -> run.finished != null || run.started.plus(MAX_RUN).isBefore(now))
                .toList();
    }
}
