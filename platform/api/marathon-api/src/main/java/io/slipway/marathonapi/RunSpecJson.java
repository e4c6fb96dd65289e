package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** JSON of apps and pods, for code that handles both. */
public final class RunSpecJson {
    private RunSpecJson() {}

    /** The format of the log. */
    public static ObjectNode stored(RunSpec spec) {
        return spec instanceof PodDefinition pod ? PodJson.stored(pod) : AppJson.stored((AppDefinition) spec);
    }

    /** Reads the format of the log. Only pods have the field {@code containers}. */
    public static RunSpec read(JsonNode json) {
        return json.has("containers") ? PodJson.read(json) : AppJson.read(json);
    }

    /** The format of the API. */
    public static ObjectNode write(RunSpec spec) {
        return spec instanceof PodDefinition pod ? PodJson.write(pod) : AppJson.write((AppDefinition) spec);
    }
}
