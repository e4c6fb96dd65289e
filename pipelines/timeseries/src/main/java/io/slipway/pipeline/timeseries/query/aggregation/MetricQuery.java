package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A query of one metric.
 *
 * @param startMs the first millisecond, inclusive
 * @param endMs the last millisecond, inclusive
 * @param tags by tag: the values of which a point must have one
 * @param groupBy the tags by whose values points are grouped; empty for one group
 * @param limit the maximum number of points of each series, and of each group before aggregation; 0 for no limit
 */
public record MetricQuery(
        String metric,
        long startMs,
        long endMs,
        Map<String, Set<String>> tags,
        List<String> groupBy,
        List<Aggregator> aggregators,
        int limit,
        boolean descending,
        boolean excludeTags) {
    public MetricQuery {
        tags = Map.copyOf(tags);
        groupBy = List.copyOf(groupBy);
        aggregators = List.copyOf(aggregators);
    }

    /** Returns a query for the tags of all matching points. */
    public MetricQuery forTags() {
        var all = new Sampling(Math.max(1, endMs - startMs + 1), TimeUnit.MILLISECONDS, ZoneOffset.UTC);
        var count = new Aggregator(Aggregator.Kind.COUNT, all, false, Aggregator.Stamp.FIRST_POINT);
        return new MetricQuery(metric, startMs, endMs, tags, List.of(), List.of(count), 0, false, false);
    }

    /** The points that have to be read. */
    public Selection selection() {
        return new Selection(startMs, endMs, TagFilter.oneOf(tags, true));
    }

    /** Whether a point with these tags and possibly others can match. */
    public boolean mayMatch(Tags of) {
        return tags.entrySet().stream()
                .allMatch(filter ->
                        of.get(filter.getKey()) == null || filter.getValue().contains(of.get(filter.getKey())));
    }

    /** Whether a point with exactly these tags matches. */
    public boolean matches(Tags of) {
        return tags.entrySet().stream()
                .allMatch(filter ->
                        of.get(filter.getKey()) != null && filter.getValue().contains(of.get(filter.getKey())));
    }
}
