package io.slipway.marathonapi;

import java.util.List;

/**
 * Asks for new versions of apps to be brought live.
 *
 * @param apps whole definitions, at least one
 */
public record ReleaseRequest(List<AppUpdate> apps, ReleasePolicy policy) {
    /** Copies the list. */
    public ReleaseRequest {
        apps = List.copyOf(apps);
    }
}
