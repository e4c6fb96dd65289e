package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The store as one request of PromQL sees it. Names are read at most once. Not thread-safe. */
final class StoreSource implements Expression.Source {
    private final Store store;
    private final MetricReaders readers;
    private final Allowance allowance;
    private final Names metrics;
    private final Names labels;
    private @Nullable PointSource source;

    private record Opened(Cursor points, @Nullable Cursor ends) {}

    /** @param expressions those of the request */
    StoreSource(Store store, MetricReaders readers, Allowance allowance, List<String> expressions, Times.Query times) {
        this.store = store;
        this.readers = readers;
        this.allowance = allowance;
        metrics = Names.ofMetrics(() -> source().metricNames());
        labels = Names.ofLabels(store::tagNames, () -> selectedTagNames(expressions, times));
    }

    private Collection<String> selectedTagNames(List<String> expressions, Times.Query times) {
        List<String> selected = expressions.stream()
                .flatMap(text -> PromQl.selectors(text, times, metrics).stream())
                .flatMap(selector -> matching(selector).stream())
                .distinct()
                .toList();
        History history = history();
        Set<String> own = new HashSet<>();
        readers.forEach(
                selected,
                metric -> history.list(metric, Selection.ALL, new Listed(Listing.NAMES)),
                (metric, names) -> own.addAll(names));
        return own;
    }

    Names metrics() {
        return metrics;
    }

    Names labels() {
        return labels;
    }

    @Override
    public Allowance allowance() {
        return allowance;
    }

    @Override
    public void read(
            Expression.Selector selector,
            long afterMs,
            long untilMs,
            boolean withEnds,
            Expression.SeriesReader reader) {
        Selection selection = selection(selector, Math.max(QueryJson.FIRST_MS, afterMs + 1), untilMs);
        History history = history();
        allowance.nextMetric();
        Function<String, Opened> open = metric -> {
            Cursor points = history.scan(metric, selection);
            return new Opened(
                    points,
                    points.hasNext() && withEnds ? history.storage().scan(Track.endsOf(metric), selection) : null);
        };
        readers.forEach(matching(selector), open, (metric, opened) -> {
            for (Chunk first = opened.points.peek(); first != null; first = opened.points.peek()) {
                String series = first.series();
                Points ends = opened.ends == null ? null : opened.ends.take(series, afterMs, untilMs, null);
                reader.accept(
                        labelsOf(metric, Tags.parse(series)), new Cursor(() -> next(opened.points, series)), ends);
            }
        });
    }

    private @Nullable Chunk next(Cursor points, String series) {
        Chunk next = points.peek();
        if (next == null || !next.series().equals(series)) {
            return null;
        }
        allowance.read(next.count());
        return points.next();
    }

    /** Passes the metrics and tags of the series that match, without reading points. */
    void forEachSeries(Expression.Selector selector, long startMs, long endMs, BiConsumer<String, Tags> reader) {
        Selection selection = selection(selector, startMs, endMs);
        History history = history();
        readers.forEach(
                matching(selector),
                metric -> history.series(metric, selection),
                (metric, all) -> all.forEach(series -> {
                    allowance.read(1);
                    reader.accept(metric, Tags.parse(series));
                }));
    }

    /** Passes each metric that matches with the stored names of the tags of its matching series. */
    void listNames(Expression.Selector selector, long startMs, long endMs, BiConsumer<String, String> to) {
        Selection selection = selection(selector, startMs, endMs);
        History history = history();
        readers.forEach(
                matching(selector),
                metric -> history.list(metric, selection, new Listed(Listing.NAMES)),
                (metric, names) -> {
                    allowance.read(names.size());
                    names.forEach(name -> to.accept(metric, name));
                });
    }

    /** Adds the values of a tag in the series that match. */
    void listValues(Expression.Selector selector, long startMs, long endMs, Listed values) {
        Selection selection = selection(selector, startMs, endMs);
        History history = history();
        readers.forEach(
                matching(selector),
                metric -> history.list(metric, selection, values),
                (metric, found) -> allowance.read(1));
    }

    /** The labels of a series, with its name. */
    Map<String, String> labelsOf(String metric, Tags tags) {
        Map<String, String> series = new TreeMap<>();
        tags.values().forEach((name, value) -> series.put(labels.shown(name), value));
        series.put(WriteMessage.NAME, metrics.shown(metric));
        return series;
    }

    private PointSource source() {
        if (source == null) {
            source = store.storage().forQuery();
        }
        return source;
    }

    private History history() {
        return new History(source(), metrics.all(), History.Stamp.END);
    }

    /** The stored names of the metrics that a selector can match. */
    private List<String> matching(Expression.Selector selector) {
        return metrics.all().stream()
                .filter(name -> selector.matchers().stream()
                        .allMatch(matcher -> matcher.matchesMetric(name, metrics.shown(name))))
                .toList();
    }

    private static Selection selection(Expression.Selector selector, long startMs, long endMs) {
        var onTags = selector.matchers().stream()
                .filter(matcher -> !matcher.label().equals(WriteMessage.NAME))
                .map(matcher -> matcher.onTag(matcher.label()))
                .toList();
        return new Selection(startMs, endMs, new TagFilter(onTags));
    }
}
