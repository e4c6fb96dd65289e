package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * A package in the results of a search.
 *
 * @param json the complete object
 */
public record PackageSummary(Json json) {
    public String name() {
        return json.get("name").text("");
    }

    /** The default version. */
    public String currentVersion() {
        return json.get("currentVersion").text("");
    }

    public List<String> versions() {
        return List.copyOf(json.get("versions").fields().keySet());
    }

    public String description() {
        return json.get("description").text("");
    }

    /** Whether the package is promoted. */
    public boolean selected() {
        return json.get("selected").flag(false);
    }
}
