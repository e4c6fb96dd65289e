package io.slipway.pipeline.timeseries.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last report of the sinks of a topic.
 *
 * @param problem why they cannot store points, or null
 */
public record SinkReport(String topic, Instant at, @Nullable String problem) {
    /** A sink that is silent for longer does not work. It reports every ten seconds. */
    private static final Duration SILENT = Duration.ofSeconds(45);

    /** What is wrong, for users; empty if the sinks work. */
    public Optional<String> trouble(Instant now) {
        Duration age = Duration.between(at, now);
        if (age.compareTo(SILENT) > 0) {
            String time = age.toMinutes() < 2 ? age.toSeconds() + " seconds" : age.toMinutes() + " minutes";
            return Optional.of("The sink of topic " + topic + " has not reported for " + time
                    + ". New points stay in Kafka until it runs again.");
        }
        return Optional.ofNullable(problem)
                .map(text -> "The sink of topic " + topic + " cannot store new points: " + text + ".");
    }
}
