package io.slipway.pipeline.timeseries.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What is stored under the name of a metric: its points, or apart from them the times at which its series ended.
 */
public record Track(String metric, boolean ends) {
    public static Track pointsOf(String metric) {
        return new Track(metric, false);
    }

    public static Track endsOf(String metric) {
        return new Track(metric, true);
    }

    /** The points of each metric in their order, under the track that {@code track} gives for it. */
    public static Map<Track, List<StoredPoint>> group(List<StoredPoint> points, Function<String, Track> track) {
        Map<Track, List<StoredPoint>> groups = new LinkedHashMap<>();
        List<StoredPoint> group = List.of();
        for (StoredPoint point : points) {
            if (group.isEmpty() || !group.get(0).metric().equals(point.metric())) {
                group = groups.computeIfAbsent(track.apply(point.metric()), key -> new ArrayList<>());
            }
            group.add(point);
        }
        return groups;
    }
}
