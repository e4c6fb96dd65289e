package io.slipway.client;

import io.slipway.client.json.JsonRecord;

/**
 * The format level of a cluster's log.
 *
 * @param level what the masters write
 * @param latest the highest level that the leader's release supports
 */
public record LogFormat(int level, int latest, boolean finalized) implements JsonRecord {
    /** An upgrade is finalized when the level is the latest. */
    public LogFormat(int level, int latest) {
        this(level, latest, level >= latest);
    }

    /** Returns whether no upgrade waits to be finalized. */
    public boolean isFinalized() {
        return level >= latest;
    }
}
