package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Layout;
import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Stores points in memory, in the order of the real store: by bucket, series and time. Thread-safe. */
public final class MemoryStore implements Store {
    private record Partition(String metric, Bucket bucket, String series) {}

    private record Row(long atMs, String detail) {}

    private final Map<Partition, TreeMap<Row, Value>> partitions = new TreeMap<>(Comparator.comparing(Partition::metric)
            .thenComparing(Partition::bucket)
            .thenComparing(Partition::series));
    private final TreeSet<String> tagNames = new TreeSet<>();
    private final TreeSet<String> tagValues = new TreeSet<>();

    private final Map<List<Object>, Long> versions = new HashMap<>();
    private final Set<String> unlisted = new HashSet<>();
    private final List<StoredPoint> ends = new ArrayList<>();
    private Layouts layouts = Layouts.DEFAULTS;
    private long versionUs;

    /** Writes one point. */
    public void add(String metric, long atMs, Map<String, String> tags) {
        write(List.of(StoredPoint.of(new Point(metric, Tags.of(tags), atMs, Value.of(1)), layouts())));
    }

    @Override
    public synchronized CompletionStage<Void> write(List<StoredPoint> points) {
        for (StoredPoint point : points) {
            partitions
                    .computeIfAbsent(
                            new Partition(point.metric(), point.bucket(), point.series()),
                            partition -> new TreeMap<>(
                                    Comparator.comparingLong(Row::atMs).thenComparing(Row::detail)))
                    .put(new Row(point.atMs(), point.detail()), Value.of(point.value()));
            if (point.versionUs() != 0) {
                versions.put(List.of(point.series(), point.atMs(), point.detail()), point.versionUs());
            }
            Map<String, String> tags = Series.parse(point.series()).tags().values();
            tagNames.addAll(tags.keySet());
            tagValues.addAll(tags.values());
            Tags.forEachName(point.detail(), tagNames::add);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized void read(String metric, long startMs, long endMs, Predicate<Tags> wanted, Reader reader) {
        for (var partition : partitions.entrySet()) {
            Tags series = Series.parse(partition.getKey().series()).tags();
            if (!partition.getKey().metric().equals(metric) || !wanted.test(series)) {
                continue;
            }
            for (var row : new TreeMap<>(partition
                            .getValue()
                            .subMap(new Row(startMs, ""), new Row(Math.max(startMs, endMs), "\uFFFF")))
                    .entrySet()) {

                if (!reader.accept(series, row.getKey().detail(), row.getKey().atMs(), row.getValue())) {
                    return;
                }
            }
        }
    }

    @Override
    public synchronized void delete(String metric, long startMs, long endMs, Predicate<Tags> filter) {
        ends.removeAll(ends(metric, startMs, endMs, filter));
        partitions.forEach((partition, rows) -> {
            if (partition.metric().equals(metric)
                    && filter.test(Series.parse(partition.series()).tags())) {
                rows.keySet().removeIf(row -> row.atMs() >= startMs && row.atMs() <= endMs);
            }
        });
    }

    @Override
    public synchronized List<Bucket> buckets(String metric, long startMs, long endMs) {
        return partitions.keySet().stream()
                .filter(partition -> partition.metric().equals(metric))
                .map(Partition::bucket)
                .filter(bucket -> bucket.compareTo(Bucket.of(startMs)) >= 0 && bucket.compareTo(Bucket.of(endMs)) <= 0)
                .distinct()
                .toList();
    }

    @Override
    public synchronized List<String> metricNames() {
        return partitions.keySet().stream().map(Partition::metric).distinct().toList();
    }

    @Override
    public synchronized List<String> tagNames() {
        return List.copyOf(tagNames);
    }

    @Override
    public synchronized List<String> tagValues() {
        return List.copyOf(tagValues);
    }

    @Override
    public synchronized CompletionStage<Void> delete(StoredPoint first, StoredPoint last) {
        Objects.requireNonNull(partitions.get(new Partition(first.metric(), first.bucket(), first.series())))
                .subMap(new Row(first.atMs(), first.detail()), true, new Row(last.atMs(), last.detail()), true)
                .clear();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized CompletionStage<Void> writeEnds(List<StoredPoint> more) {
        ends.addAll(more);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized void readEnds(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        for (StoredPoint end : ends(metric, startMs, endMs, filter)) {
            if (!reader.accept(Series.parse(end.series()).tags(), end.detail(), end.atMs(), Value.of(0))) {
                return;
            }
        }
    }

    private List<StoredPoint> ends(String metric, long startMs, long endMs, Predicate<Tags> filter) {
        return ends.stream()
                .filter(end -> end.metric().equals(metric) && end.atMs() >= startMs && end.atMs() <= endMs)
                .filter(end -> filter.test(Series.parse(end.series()).tags()))
                .toList();
    }

    @Override
    public synchronized int removeSuperseded(String metric, Bucket bucket) {
        List<StoredPoint> all = new ArrayList<>();
        read(
                metric,
                bucket.startMs(),
                bucket.startMs() + Bucket.LENGTH_MS - 1,
                tags -> true,
                (series, detail, atMs, value) -> all.add(StoredPoint.read(metric, series, detail, atMs, value)));
        all.sort(Comparator.comparingLong(
                one -> -versions.getOrDefault(List.<Object>of(one.series(), one.atMs(), one.detail()), 0L)));
        Set<String> seen = new HashSet<>();
        int removed = 0;
        for (StoredPoint one : all) {
            String identity = Tags.parse(one.detail())
                    .get(Objects.toString(layouts.of(metric).identity(), ""));
            if (identity != null && !seen.add(identity)) {
                delete(one, one);
                removed++;
            }
        }
        return removed;
    }

    @Override
    public synchronized long nextVersionUs() {
        return ++versionUs;
    }

    @Override
    public synchronized Layouts layouts() {
        return layouts;
    }

    @Override
    public synchronized void setLayout(String metric, Layout layout) {
        layouts = layouts.with(Map.of(metric, layout));
    }

    @Override
    public synchronized void unlist(String metric) {
        unlisted.add(metric);
    }

    @Override
    public synchronized List<String> listedMetrics() {
        return metricNames().stream()
                .filter(name -> !unlisted.contains(name) || hasPoints(name))
                .toList();
    }
}
