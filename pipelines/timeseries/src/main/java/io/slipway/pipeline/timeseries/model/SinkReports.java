package io.slipway.pipeline.timeseries.model;

import java.util.List;

/** Keeps the last report of the sinks of each topic. Thread-safe. */
public interface SinkReports {
    /** Replaces the last report of the same topic. */
    void report(SinkReport report);

    /** Forgets a topic whose sink was stopped. */
    void remove(String topic);

    /** The last reports of all topics. */
    List<SinkReport> latest();

    /** What was found about the sinks from outside, such as a backlog, in sentences. */
    default List<String> warnings() {
        return List.of();
    }
}
