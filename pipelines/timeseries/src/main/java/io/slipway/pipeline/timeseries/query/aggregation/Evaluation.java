package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Details;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Tags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a query on a stream of chunks. With an aggregator it keeps one total for each group and range, and reads
 * summaries where it can. It leaves out NaN and infinities, which KairosDB's JSON cannot hold. Not thread-safe.
 */
public final class Evaluation {
    /** Up to so many points are added one by one in the order of their times, which rounds exactly as KairosDB does. */
    private static final int EXACT_POINTS = 10_000;

    private final MetricQuery query;
    private final Allowance allowance;
    private final List<Totals> aggregators;

    /** The first aggregator, unless a limit has to be applied before it. */
    private final @Nullable Totals first;

    private final Map<List<String>, Group> groups = new HashMap<>();
    private long points;
    private long listedTags;
    private long unfolded;
    private long folded;

    public Evaluation(MetricQuery query, Allowance allowance) {
        this.query = query;
        this.allowance = allowance;
        aggregators = query.aggregators().stream()
                .map(one -> new Totals(one, query.startMs()))
                .toList();
        first = aggregators.isEmpty() || query.limit() > 0 ? null : aggregators.get(0);
    }

    /**
     * Adds points of the query's metric and time. Ignores those whose tags do not match.
     *
     * @throws Allowance.ExceededException if the answer becomes too large
     */
    public void add(Tags series, Chunk chunk) {
        allowance.read(chunk.count());
        if (chunk.hasDetails() && !(query.excludeTags() && query.limit() == 0 && usesOnly(series))) {
            Points each = chunk.points();
            for (int i = 0; i < each.size(); i++) {
                addWithTags(
                        series.merge(Tags.parse(each.detail(i))),
                        new Chunk.Unpacked(chunk.series(), each.slice(i, i + 1)));
            }
        } else {
            addWithTags(series, chunk);
        }
        if (first == null || unfolded > Math.max(EXACT_POINTS, folded / 4)) {
            check();
        }
    }

    private void addWithTags(Tags tags, Chunk chunk) {
        if (query.matches(tags)) {
            points += chunk.count();
            List<String> key = query.groupBy().stream()
                    .map(tag -> tags.values().getOrDefault(tag, ""))
                    .toList();
            groups.computeIfAbsent(key, any -> new Group()).add(tags, chunk);
        }
    }

    private void check() {
        if (first != null) {
            groups.values().forEach(group -> group.fold(first));
            unfolded = 0;
        }
        allowance.check(groups.size(), () -> groups.keySet().stream().map(this::named));
        allowance.checkListed(
                listedTags,
                () -> groups.values().stream()
                        .flatMap(group -> group.tags.entrySet().stream())
                        .max(Comparator.comparingInt(tag -> tag.getValue().size()))
                        .orElseThrow()
                        .getKey());
    }

    /** The number of matching points so far. */
    public long points() {
        return points;
    }

    /** Returns the result. Must only be called once. */
    public MetricResult result() {
        check();
        var answers = new ArrayList<MetricResult.Group>();
        long sampleSize = first == null ? 0 : points;
        for (List<String> key :
                groups.keySet().stream().sorted(Evaluation::compare).toList()) {
            Group group = Objects.requireNonNull(groups.remove(key));
            List<Sample> samples;
            if (first == null) {
                samples = new ArrayList<>();
                for (List<Sample> ofSeries : group.samples.values()) {
                    samples.addAll(ofSeries);
                }
                sampleSize += samples.size();
                samples = limited(samples);
            } else {
                samples = group.totals.stream().map(first::sample).toList();
            }
            for (Totals aggregator : aggregators.subList(first == null ? 0 : 1, aggregators.size())) {
                samples = aggregator.apply(samples);
            }
            answers.add(new MetricResult.Group(named(key), group.tags, samples));
        }
        return new MetricResult(query, sampleSize, answers);
    }

    private Map<String, String> named(List<String> key) {
        Map<String, String> by = new LinkedHashMap<>();
        for (int i = 0; i < key.size(); i++) {
            by.put(query.groupBy().get(i), key.get(i));
        }
        return Collections.unmodifiableMap(by);
    }

    /** Sorts the samples in the query's order and applies the limit. */
    private List<Sample> limited(List<Sample> samples) {
        sort(samples, Sample::atMs);
        return query.limit() > 0 && query.limit() < samples.size() ? samples.subList(0, query.limit()) : samples;
    }

    private <T> void sort(List<T> all, ToLongFunction<T> time) {
        all.sort(Comparator.comparingLong(time));
        if (query.descending()) {
            Collections.reverse(all);
        }
    }

    /** Whether the query only uses tags of {@code series}. */
    private boolean usesOnly(Tags series) {
        return series.values().keySet().containsAll(query.groupBy())
                && series.values().keySet().containsAll(query.tags().keySet());
    }

    private static int compare(List<String> left, List<String> right) {
        for (int i = 0; i < left.size(); i++) {
            int difference = left.get(i).compareTo(right.get(i));
            if (difference != 0) {
                return difference;
            }
        }
        return 0;
    }

    private final class Group {
        private final TreeMap<String, SortedSet<String>> tags = new TreeMap<>();
        private final List<Totals.Total> totals = new ArrayList<>();

        /** Instead of totals. By the text of their tags if the query limits each series, else all in one list. */
        private final Map<String, List<Sample>> samples = new TreeMap<>();

        private int foldedSize;

        void add(Tags of, Chunk chunk) {
            if (!query.excludeTags()) {
                of.filter(name -> !name.equals(Details.NANOS))
                        .values()
                        .forEach((name, value) -> listedTags +=
                                tags.computeIfAbsent(name, n -> new TreeSet<>()).add(value) ? 1 : 0);
            }
            if (first == null) {
                addSamples(
                        samples.computeIfAbsent(query.limit() > 0 ? of.text() : "", key -> new ArrayList<>(1)), chunk);
                return;
            }
            // In descending order a total has the time of its last point, which a summary of several would lose.
            boolean single = points <= EXACT_POINTS || query.descending();
            chunk.summarizeFinite(atMs -> single ? atMs : first.rangeOf(atMs).endMs() - 1, summary -> {
                totals.add(first.of(summary));
                unfolded++;
            });
        }

        /** Keeps no more than the limit needs: chunks of a series come in order. */
        private void addSamples(List<Sample> kept, Chunk chunk) {
            int before = kept.size();
            int limit = query.limit() > 0 ? query.limit() : Integer.MAX_VALUE;
            if (before == limit && !query.descending()) {
                return;
            }
            Points more = chunk.points().finite();
            int from = query.descending() ? Math.max(0, more.size() - limit) : 0;
            int to = query.descending() ? more.size() : Math.min(more.size(), limit - before);
            for (int i = from; i < to; i++) {
                kept.add(new Sample(more.time(i), more.value(i)));
            }
            kept.subList(0, Math.max(0, kept.size() - limit)).clear();
            allowance.hold((long) kept.size() - before);
        }

        void fold(Totals aggregator) {
            if (totals.size() > foldedSize) {
                sort(totals, Totals.Total::atMs);
                aggregator.fold(totals);
                allowance.hold((long) totals.size() - foldedSize);
                folded += totals.size() - foldedSize;
                foldedSize = totals.size();
            }
        }
    }
}
