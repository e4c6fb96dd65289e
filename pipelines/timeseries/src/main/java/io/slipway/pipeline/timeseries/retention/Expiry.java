package io.slipway.pipeline.timeseries.retention;

import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Removes points that are too old, and first writes their {@link RollUps} if the rule wants them.
 *
 * <p>It can be interrupted at any time. An interval that has a count is complete; {@link Overlap} tells what points
 * that are still there, or arrive late, mean for it. Not thread-safe.
 */
public final class Expiry {
    private static final int BATCH_POINTS = 20_000;
    private static final int NAMED = 5;
    private static final long HOUR_MS = 3_600_000;

    private final Store store;
    private final SharedRetention rules;
    private final Consumer<String> problems;
    private long late;
    private String example = "";

    /** For rules whose late points nobody is told about, as in a {@link #preview}. */
    public Expiry(Store store, SharedRetention rules) {
        this(store, rules, problem -> {});
    }

    /** @param problems is told of the late points that a run has removed, also if it then fails */
    public Expiry(Store store, SharedRetention rules, Consumer<String> problems) {
        this.problems = problems;
        this.store = store;
        this.rules = rules;
    }

    /**
     * Removes what is too old.
     *
     * @return the number of roll-ups that were written
     */
    public long run(long nowMs) {
        late = 0;
        try {
            return expireAll(nowMs);
        } finally {
            if (late > 0) {
                problems.accept(late
                        + " late points were removed, because their roll-ups may already count them, such as "
                        + example + ". If they are new, send all points of these intervals again, and raise the age in"
                        + " retention.rules");
            }
        }
    }

    private long expireAll(long nowMs) {
        long written = 0;
        List<String> metrics = store.metricNames();
        for (String metric : metrics) {
            RetentionRules.Rule rule = rules.of(metric).orElse(null);
            if (rule == null) {
                continue;
            }
            Selection old = tooOld(rule, nowMs);
            for (Bucket bucket : store.buckets(metric, old.startMs(), old.endMs())) {
                written += expire(metric, rule.intervalMs(), old.in(bucket), metrics);
            }
        }
        return written;
    }

    /** Whole intervals, so that no roll-up misses the points of the last run. */
    private static Selection tooOld(RetentionRules.Rule rule, long nowMs) {
        long step = rule.intervalMs() == 0 || HOUR_MS % rule.intervalMs() == 0 ? HOUR_MS : rule.intervalMs();
        return new Selection(
                QueryJson.FIRST_MS, Math.floorDiv(nowMs - rule.ageMs(), step) * step - 1, Selection.ANY_SERIES);
    }

    /** What these rules remove now that the present ones do not, in words; empty for nothing. Changes nothing. */
    public Optional<String> preview(SharedRetention present, long nowMs) {
        long points = 0;
        List<String> metrics = new ArrayList<>();
        for (String metric : store.metricNames()) {
            RetentionRules.Rule rule = rules.of(metric).orElse(null);
            if (rule == null || present.of(metric).filter(rule::keepsAllOf).isPresent()) {
                continue;
            }
            long before = points;
            Selection old = tooOld(rule, nowMs);
            for (Bucket bucket : store.buckets(metric, old.startMs(), old.endMs())) {
                for (Cursor chunks = store.storage().scan(Track.pointsOf(metric), old.in(bucket)); chunks.hasNext(); ) {
                    points += chunks.next().count();
                }
            }
            if (points > before) {
                metrics.add(metric + (rule.intervalMs() > 0 ? " (roll-ups stay)" : ""));
            }
        }
        String named = String.join(", ", metrics.subList(0, Math.min(NAMED, metrics.size())))
                + (metrics.size() > NAMED ? " and " + (metrics.size() - NAMED) + " more metrics" : "");
        return points == 0
                ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT, "%,d points of %s", points, named));
    }

    private long expire(String metric, long intervalMs, Selection old, List<String> metrics) {
        Storage storage = store.storage();
        Cursor points = storage.scan(Track.pointsOf(metric), old);
        boolean hasEnds = storage.scan(Track.endsOf(metric), old).hasNext();
        if (!points.hasNext() && !hasEnds) {
            return 0;
        }
        if (intervalMs == 0) {
            store.delete(metric, old.startMs(), old.endMs(), old.filter());
            return 0;
        }
        // Only what was read is deleted, since more can arrive meanwhile.
        Map<String, Deletion> read = new LinkedHashMap<>();
        points = points.map(chunk -> {
            read.merge(
                    chunk.series(),
                    Deletion.between(chunk.series(), chunk.firstMs(), chunk.lastMs()),
                    (first, last) -> Deletion.between(first.series(), first.firstMs(), last.lastMs()));
            return chunk;
        });
        List<RollUps> existing = RollUps.of(metric, metrics);
        var changes = new RollUpChanges(store, old);
        existing.forEach(changes::finish);
        points = new History(storage, metrics, History.Stamp.END).outsideRollUps(metric, old, points, overlap -> {
            if (overlap.changes()) {
                changes.add(overlap.rollUps(), Tags.parse(overlap.series()), overlap.summary());
            }
            count(
                    metric,
                    overlap.series(),
                    overlap.doubtful().size(),
                    () -> overlap.doubtful().time(0));
        });
        for (RollUps earlier : existing) {
            points = outside(earlier, old, points);
        }
        long written = new RollUpWriter(new RollUps(metric, intervalMs), old).write(points) + changes.finish();
        storage.delete(Track.pointsOf(metric), List.copyOf(read.values()));
        if (hasEnds) {
            storage.deleteInBucket(Track.endsOf(metric), old);
        }
        return written;
    }

    private void count(String metric, String series, long lost, LongSupplier atMs) {
        if (lost > 0) {
            late += lost;
            example = (metric + "{" + series + "}").replaceAll("[\\p{Cc}\\p{Cf}]", "?") + " at "
                    + Instant.ofEpochMilli(atMs.getAsLong());
        }
    }

    /** Leaves out the points of roll-ups that queries do not read, such as those whose averages have expired. */
    private Cursor outside(RollUps rollUps, Selection old, Cursor points) {
        Cursor counts = rollUps.counts(store.storage(), old);
        Map<String, List<Deletion>> ofLastSeries = new HashMap<>();
        return points.map(chunk -> {
            ofLastSeries.keySet().retainAll(Set.of(chunk.series()));
            Chunk kept = Deletion.apply(
                    ofLastSeries.computeIfAbsent(chunk.series(), series -> {
                        Points starts = (series.isEmpty() ? rollUps.counts(store.storage(), old) : counts)
                                .take(tagsOf(rollUps, series).text(), old.startMs(), old.endMs(), null);
                        return IntStream.range(0, starts.size())
                                .mapToObj(i -> Deletion.between(
                                        series, starts.time(i), starts.time(i) + rollUps.intervalMs() - 1))
                                .toList();
                    }),
                    chunk);
            count(rollUps.metric(), chunk.series(), chunk.count() - (kept == null ? 0 : kept.count()), chunk::firstMs);
            return kept;
        });
    }

    /** The roll-up of events that lack all series tags of their layout has a tag in their place. */
    private Tags tagsOf(RollUps rollUps, String series) {
        return series.isEmpty() && store.layouts().of(rollUps.metric()).hasDetail()
                ? Tags.of(Map.of("metric", rollUps.metric()))
                : Tags.parse(series);
    }

    /** Writes the roll-ups of a part of one bucket. */
    private final class RollUpWriter {
        private final RollUps rollUps;

        private final Track deleted;

        private final boolean someDeleted;
        private final List<Point> results = new ArrayList<>();
        private final List<Point> counts = new ArrayList<>();
        private long written;

        RollUpWriter(RollUps rollUps, Selection old) {
            this.rollUps = rollUps;

            deleted = Track.endsOf(rollUps.name(RollUps.Part.COUNT));
            someDeleted = store.storage().scan(deleted, old).hasNext();
        }

        long write(Cursor points) {
            Map<Long, Summary> intervals = new TreeMap<>();
            while (points.hasNext()) {
                Chunk chunk = points.next();
                chunk.summarizeFinite(
                        atMs -> rollUps.startOf(atMs) + rollUps.intervalMs() - 1,
                        part -> intervals.merge(rollUps.startOf(part.firstMs()), part, Summary::plus));
                Chunk next = points.peek();
                if (next == null || !next.series().equals(chunk.series())) {
                    add(chunk.series(), intervals);
                    intervals.clear();
                }
            }
            flush();
            return written;
        }

        private void add(String series, Map<Long, Summary> intervals) {
            Tags tags = tagsOf(rollUps, series);
            for (RollUps.Part part : RollUps.Part.values()) {
                String name = rollUps.name(part);
                intervals.forEach((startMs, summary) -> (part == RollUps.Part.COUNT ? counts : results)
                        .add(new Point(name, tags, startMs, rollUps.value(part, summary))));
                if (results.size() >= BATCH_POINTS) {
                    flush();
                }
            }
        }

        private void flush() {
            var writer = new PointWriter(store);
            writer.write(results);
            writer.write(counts);
            if (someDeleted) {
                store.storage()
                        .delete(
                                deleted,
                                counts.stream()
                                        .map(count ->
                                                Deletion.between(count.tags().text(), count.atMs(), count.atMs()))
                                        .toList());
            }
            written += results.size() + counts.size();
            results.clear();
            counts.clear();
        }
    }
}
