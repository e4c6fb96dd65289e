package io.slipway.pipeline.timeseries.query.promql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which series of two expressions belong together: those with equal labels.
 *
 * @param on whether only {@code labels} are compared, or all others
 * @param many the side with several series for one on the other side
 * @param copied labels that the result gets from that one
 */
record Matching(boolean on, List<String> labels, Many many, List<String> copied) {
    /** The default: series with the same labels except for the name of the metric. */
    static final Matching ALL = new Matching(false, List.of(), Many.NONE, List.of());

    /** The side with several series. */
    enum Many {
        NONE,
        LEFT,
        RIGHT
    }

    /** The labels that are compared. */
    Map<String, String> key(Series series) {
        var key = new TreeMap<>(on ? series.labels() : series.unnamed());
        key.keySet().removeIf(label -> on != labels.contains(label));
        return key;
    }

    /** Series by the labels that are compared. */
    Map<Map<String, String>, List<Series>> byKey(List<Series> all) {
        Map<Map<String, String>, List<Series>> byKey = new HashMap<>();
        all.forEach(
                one -> byKey.computeIfAbsent(key(one), key -> new ArrayList<>()).add(one));
        return byKey;
    }
}
