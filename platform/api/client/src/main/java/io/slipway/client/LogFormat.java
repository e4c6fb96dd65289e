package io.slipway.client;

import io.slipway.client.json.Json;

/**
 * The format level of a cluster's log.
 *
 * @param level what the masters write
 * @param latest the highest level that the leader's release supports
 */
public record LogFormat(int level, int latest) {
    static LogFormat of(Json json) {
        return new LogFormat(
                (int) json.get("level").number(0), (int) json.get("latest").number(0));
    }

    /** Whether no upgrade waits to be finalized. */
    public boolean isFinalized() {
        return level >= latest;
    }

    /** As the API returns it. */
    public Json json() {
        return Json.object().with("level", level).with("latest", latest).with("finalized", isFinalized());
    }
}
