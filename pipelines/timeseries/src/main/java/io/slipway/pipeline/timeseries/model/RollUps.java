package io.slipway.pipeline.timeseries.model;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The roll-ups of a metric for one length of intervals: metrics such as {@code power:avg_1h}, with one point at the
 * start of each interval. The count is written last, so an interval that has one is complete. The end of a series at
 * the time of a count says that the user has deleted this interval from the metric. NaN and infinities are left
 * out, so that one of them does not take the place of all other values of its interval.
 */
public record RollUps(String metric, long intervalMs) {
    private static final String COUNT = ":count_";
    private static final Pattern LABEL = Pattern.compile("([1-9]\\d{0,3})([mhd])");
    private static final Map<String, Long> UNITS_MS = Map.of("m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /** The metrics of roll-ups. Releases before 0.3.0 wrote no sum and no last value, and 0.3.0 no span. */
    public enum Part {
        AVG,
        MIN,
        MAX,
        SUM,
        LAST,
        /** When the first and the last point were, after the start: the first time, times the length, plus the last. */
        SPAN,
        COUNT
    }

    /** The value of a part for the points of an interval. */
    public Value value(Part part, Summary points) {
        long startMs = startOf(points.firstMs());
        return switch (part) {
            case AVG -> Value.finite(points.sum() / points.count());
            case MIN -> Value.finite(points.min());
            case MAX -> Value.finite(points.max());
            case SUM -> Value.finite(points.sum());
            case LAST -> Value.finite(points.last());
            case SPAN -> Value.of((points.firstMs() - startMs) * intervalMs + points.lastMs() - startMs);
            case COUNT -> Value.of(points.count());
        };
    }

    /** The names that {@link #of} may be looking for. */
    public static List<String> counts(Collection<String> names) {
        return names.stream().filter(name -> name.contains(COUNT)).toList();
    }

    /** Those of {@code metric} among the names of all metrics. */
    public static List<RollUps> of(String metric, Collection<String> names) {
        String prefix = metric + COUNT;
        return names.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> LABEL.matcher(name.substring(prefix.length())))
                .filter(label -> label.matches())
                .map(label -> new RollUps(
                        metric, Long.parseLong(label.group(1)) * Objects.requireNonNull(UNITS_MS.get(label.group(2)))))
                .filter(found -> Bucket.LENGTH_MS % found.intervalMs == 0)
                .distinct()
                .toList();
    }

    /** The name of one of the metrics. */
    public String name(Part part) {
        long minutes = intervalMs / 60_000;
        String label =
                minutes % 1440 == 0 ? minutes / 1440 + "d" : minutes % 60 == 0 ? minutes / 60 + "h" : minutes + "m";
        return metric + ":" + part.name().toLowerCase(Locale.ROOT) + "_" + label;
    }

    /** The start of the interval with a time. */
    public long startOf(long atMs) {
        return Math.floorDiv(atMs, intervalMs) * intervalMs;
    }

    /** The counts of the complete intervals that begin in a selection and belong to the metric. */
    public Cursor counts(PointSource storage, Selection selection) {
        Cursor deleted = storage.scan(Track.endsOf(name(Part.COUNT)), selection);
        return storage.scan(Track.pointsOf(name(Part.COUNT)), selection).map(chunk -> deleted.filter(chunk, false));
    }
}
