package io.slipway.universe.kafkaconnect;

import java.util.Map;

/** What the JMX exporter reads about stalled connectors. */
public interface StallsMXBean {
    /** By connector, the number of its tasks in this worker that make no progress. */
    Map<String, Integer> getTasks();
}
