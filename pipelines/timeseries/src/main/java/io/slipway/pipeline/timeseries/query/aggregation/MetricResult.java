package io.slipway.pipeline.timeseries.query.aggregation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The result of a {@link MetricQuery}.
 *
 * @param sampleSize the number of matching points
 */
public record MetricResult(MetricQuery query, long sampleSize, List<Group> groups) {
    public MetricResult {
        groups = List.copyOf(groups);
    }

    /**
     * A group of points.
     *
     * @param by the values of the tags in {@code group_by}, in the query's order; empty for tags that its points lack
     * @param tags all tags of its points with all their values
     */
    public record Group(Map<String, String> by, SortedMap<String, SortedSet<String>> tags, List<Sample> values) {
        public Group {
            values = Collections.unmodifiableList(values);
        }
    }
}
