package io.slipway.pipeline.timeseries.model;

import java.util.Set;

/**
 * An installation of the pipeline that may have points in a keyspace.
 *
 * @param name the id of its group, or a word for an installation whose id is not known
 * @param topics those that its sinks read or have read
 * @param retention its rules; empty if it keeps everything
 */
public record Installation(String name, Set<String> topics, String retention) {
    public Installation {
        topics = Set.copyOf(topics);
    }
}
