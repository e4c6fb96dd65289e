package io.slipway.client;

import io.slipway.client.json.Json;

/**
 * An installed package.
 *
 * @param json the complete object
 */
public record InstalledPackage(Json json) {
    /** The id of its app or group. */
    public String appId() {
        return json.get("appId").text("");
    }

    public String name() {
        return definition().get("name").text("");
    }

    public String version() {
        return definition().get("version").text("");
    }

    public String description() {
        return definition().get("description").text("");
    }

    /**
     * The version that an update would install; the installed one if only its definition has changed. Empty if there is
     * no update. Only {@link Packages#listWithUpdates} sets it.
     */
    public String update() {
        return json.get("updateVersion").text("");
    }

    private Json definition() {
        return json.at("packageInformation", "packageDefinition");
    }
}
