package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.Optional;

/**
 * What is wrong with a pipeline, for the list of problems.
 *
 * @param loss the critical problem of data that Cassandra has lost
 */
public record Findings(Optional<String> loss, List<String> warnings) {
    public static final Findings NONE = new Findings(Optional.empty(), List.of());
}
