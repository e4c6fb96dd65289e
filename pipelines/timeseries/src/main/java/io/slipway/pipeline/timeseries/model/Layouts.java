package io.slipway.pipeline.timeseries.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The layouts of all metrics at one moment. */
public record Layouts(Map<String, Layout> byMetric) {
    /** Release 0.1.0 stored these metrics in this way without recording it, so the entries must never change. */
    public static final Layouts DEFAULTS = new Layouts(Map.of(
            "crimes", new Layout(List.of("type", "district"), "id"),
            "github.events", new Layout(List.of("type", "repo"), null)));

    public Layouts {
        byMetric = Map.copyOf(byMetric);
    }

    /** The layout of {@code metric}. */
    public Layout of(String metric) {
        return byMetric.getOrDefault(metric, Layout.PLAIN);
    }

    /** Returns these layouts and {@code others}, which take precedence. */
    public Layouts with(Map<String, Layout> others) {
        var all = new HashMap<>(byMetric);
        all.putAll(others);
        return new Layouts(all);
    }
}
