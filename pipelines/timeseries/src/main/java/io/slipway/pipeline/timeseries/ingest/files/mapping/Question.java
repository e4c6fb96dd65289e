package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.List;
import java.util.Map;

/**
 * Something about a file that only its user knows.
 *
 * @param option the option that answers it
 * @param choices possible answers; empty if there are too many
 */
public record Question(String option, String text, List<String> choices) {
    /** This question as JSON. */
    public Map<String, Object> fields() {
        return Map.of("option", option, "text", text, "choices", choices);
    }
}
