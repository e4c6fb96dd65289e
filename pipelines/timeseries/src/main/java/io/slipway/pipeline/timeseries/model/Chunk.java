package io.slipway.pipeline.timeseries.model;

import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive points of one series and bucket; at least one. A stored chunk is only read and unpacked as far as it is
 * asked, so its methods can throw {@link StoreException}s. Not thread-safe.
 */
public interface Chunk {
    /** The {@link Tags#text} of its series tags. */
    String series();

    long firstMs();

    long lastMs();

    /** The number of points that it stands for. */
    long count();

    /** False if no point has a detail. */
    boolean hasDetails();

    Points points();

    /** The part between two times, both inclusive; null if there is none. */
    default @Nullable Chunk between(long startMs, long endMs) {
        return of(series(), points().between(startMs, endMs));
    }

    /**
     * Passes summaries of all points to {@code summaries}, in order. None reaches into two intervals; an interval may
     * get several.
     *
     * @param intervalEnd for a time, the last millisecond of its interval
     */
    default void summarize(LongUnaryOperator intervalEnd, Consumer<Summary> summaries) {
        Points points = points();
        for (int from = 0; from < points.size(); ) {
            long endMs = intervalEnd.applyAsLong(points.time(from));
            int to = from + 1;
            while (to < points.size() && points.time(to) <= endMs) {
                to++;
            }
            summaries.accept(points.summary(from, to));
            from = to;
        }
    }

    /** As {@link #summarize}, without the values that are NaN or infinite. */
    default void summarizeFinite(LongUnaryOperator intervalEnd, Consumer<Summary> summaries) {
        summarize(intervalEnd, all -> {
            if (Double.isFinite(all.sum())) {
                summaries.accept(all);
                return;
            }
            Points finite = points().between(all.firstMs(), all.lastMs()).finite();
            if (finite.size() > 0) {
                summaries.accept(finite.summary(0, finite.size()));
            }
        });
    }

    /** A chunk in memory; null if there are no points. */
    static @Nullable Chunk of(String series, Points points) {
        return points.size() == 0 ? null : new Unpacked(series, points);
    }

    /** A chunk in memory. */
    record Unpacked(String series, Points points) implements Chunk {
        @Override
        public long firstMs() {
            return points.time(0);
        }

        @Override
        public long lastMs() {
            return points.time(points.size() - 1);
        }

        @Override
        public long count() {
            return points.size();
        }

        @Override
        public boolean hasDetails() {
            return points.hasDetails();
        }
    }
}
