package io.slipway.marathonapi;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Asks for new versions of apps to be brought live.
 *
 * @param apps whole definitions, at least one
 * @param versions the versions that definitions name, as those do that were read from the history
 */
public record ReleaseRequest(List<AppUpdate> apps, ReleasePolicy policy, Map<PathId, Instant> versions) {
    /** Copies the collections. */
    public ReleaseRequest {
        apps = List.copyOf(apps);
        versions = Map.copyOf(versions);
    }

    /** For definitions that name no version. */
    public ReleaseRequest(List<AppUpdate> apps, ReleasePolicy policy) {
        this(apps, policy, Map.of());
    }
}
