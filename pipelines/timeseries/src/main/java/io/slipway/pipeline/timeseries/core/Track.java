package io.slipway.pipeline.timeseries.core;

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
}
