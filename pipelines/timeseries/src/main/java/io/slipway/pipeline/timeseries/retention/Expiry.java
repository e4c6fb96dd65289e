package io.slipway.pipeline.timeseries.retention;

import io.slipway.pipeline.timeseries.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.query.PointWriter;
import io.slipway.pipeline.timeseries.retention.RetentionRules.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes points that are too old, and first writes their roll-ups if the rule wants them: {@code power:avg_1h},
 * {@code power:min_1h}, {@code power:max_1h} and {@code power:count_1h}, by series, at the start of each interval.
 *
 * <p>It can be interrupted at any time. The count is written last: an interval that has one is complete, and points
 * that are still there, or arrive late, do not change it. Not thread-safe.
 */
public final class Expiry {
    private static final int BATCH_POINTS = 4_000;
    private static final long HOUR_MS = 3_600_000;

    private final Store store;
    private final SharedRetention rules;

    /** @param store the points */
    public Expiry(Store store, SharedRetention rules) {
        this.store = store;
        this.rules = rules;
    }

    /**
     * Removes what is too old.
     *
     * @return the number of roll-ups that were written
     */
    public long run(long nowMs) {
        long written = 0;
        for (String metric : store.metricNames()) {
            Rule rule = rules.of(metric).orElse(null);
            if (rule == null) {
                continue;
            }
            // Whole intervals, so that no roll-up misses the points of the last run.
            long step = Math.max(rule.intervalMs(), HOUR_MS);
            long limit = Math.floorDiv(nowMs - rule.ageMs(), step) * step;
            for (Bucket bucket : store.buckets(metric, QueryJson.FIRST_MS, limit - 1)) {
                long end = Math.min(limit, bucket.startMs() + Bucket.LENGTH_MS) - 1;
                written += expire(metric, rule, bucket.startMs(), end);
            }
        }
        return written;
    }

    private long expire(String metric, Rule rule, long startMs, long endMs) {
        long[] times = {Long.MAX_VALUE, Long.MIN_VALUE};
        store.read(metric, startMs, endMs, tags -> true, (series, detail, atMs, value) -> {
            times[0] = Math.min(times[0], atMs);
            times[1] = Math.max(times[1], atMs);
            return rule.intervalMs() > 0; // to remove points, one is enough to know
        });
        if (times[0] > times[1]) {
            store.readEnds(metric, startMs, endMs, tags -> true, (series, detail, atMs, value) -> {
                store.delete(metric, startMs, endMs, tags -> true);
                return false;
            });
            return 0;
        }
        long written = 0;
        if (rule.intervalMs() > 0) {
            var rollUps = new RollUps(metric, rule.intervalMs(), times[0], times[1]);
            store.read(metric, startMs, endMs, tags -> true, (series, detail, atMs, value) -> {
                // A point can lack all series tags of its layout, but its roll-up needs a tag.
                rollUps.add(
                        series.values().isEmpty() ? Tags.of(Map.of("metric", metric)) : series, atMs, value.asDouble());
                return true;
            });
            rollUps.finish();
            written = rollUps.written;
        }
        store.delete(metric, startMs, endMs, tags -> true);
        return written;
    }

    /** The length of an interval in names of metrics. */
    private static String label(long ms) {
        long minutes = ms / 60_000;
        return minutes % 1440 == 0 ? minutes / 1440 + "d" : minutes % 60 == 0 ? minutes / 60 + "h" : minutes + "m";
    }

    /** Combines points, which come series by series in order of time. */
    private final class RollUps {
        private final String metric;
        private final String label;
        private final long intervalMs;
        private final Set<List<Object>> complete = new HashSet<>();
        private final PointWriter writer = new PointWriter(store);
        private final List<Point> results = new ArrayList<>();
        private final List<Point> counts = new ArrayList<>();
        private @Nullable Tags series;
        private long start;
        private long count;
        private double sum;
        private double min;
        private double max;
        private long written;

        /** @param firstMs the time of the first point */
        RollUps(String metric, long intervalMs, long firstMs, long lastMs) {
            this.metric = metric;
            this.intervalMs = intervalMs;
            label = label(intervalMs);
            long from = Math.floorDiv(firstMs, intervalMs) * intervalMs;
            store.read(name("count"), from, lastMs, tags -> true, (tags, detail, atMs, value) -> {
                complete.add(List.of(tags, atMs));
                return true;
            });
        }

        private String name(String result) {
            return metric + ":" + result + "_" + label;
        }

        void add(Tags of, long atMs, double value) {
            long interval = Math.floorDiv(atMs, intervalMs) * intervalMs;
            if (interval != start || !of.equals(series)) {
                finishInterval();
                series = of;
                start = interval;
                count = 0;
                sum = 0;
                min = value;
                max = value;
            }
            count++;
            sum += value;
            min = Math.min(min, value);
            max = Math.max(max, value);
        }

        private void finishInterval() {
            Tags tags = series;
            if (tags == null || complete.contains(List.of(tags, start))) {
                return;
            }
            results.add(point("avg", tags, sum / count));
            results.add(point("min", tags, min));
            results.add(point("max", tags, max));
            counts.add(point("count", tags, (double) count));
            if (results.size() >= BATCH_POINTS) {
                write();
            }
        }

        private Point point(String result, Tags tags, double value) {
            double finite = Double.isInfinite(value) ? Math.copySign(Double.MAX_VALUE, value) : value;
            return new Point(name(result), tags, start, Value.of(finite));
        }

        private void write() {
            writer.write(results);
            writer.write(counts);
            written += results.size() + counts.size();
            results.clear();
            counts.clear();
        }

        void finish() {
            finishInterval();
            write();
        }
    }
}
