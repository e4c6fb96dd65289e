package io.slipway.services.run;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The services that are updated by a plan and whose definition has changed, until their deployment has ended. On a
 * follower they are only collected, so a new leader knows all that it has to look at. Thread-safe.
 */
final class ChangedServices {
    private final Map<String, Instant> versions = new ConcurrentHashMap<>();

    ChangedServices(EndpointFeed feed) {
        feed.subscribe(this::changed);
    }

    private void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after) {
        before.changesTo(after, (id, old, now) -> {
            Instant version = version(now);
            if (version == null) {
                versions.remove(id.toString());
            } else if (!version.equals(version(old))) {
                versions.put(id.toString(), version);
            }
        });
    }

    /** The version of a service that is updated by a plan; null for other apps. */
    private static @Nullable Instant version(@Nullable AppEndpoints app) {
        return app != null && ServiceLabels.isUpdatedByPlan(app.app())
                ? app.app().version()
                : null;
    }

    /** Their ids and versions. */
    Map<String, Instant> all() {
        return Map.copyOf(versions);
    }

    /** The deployment of this version has ended. */
    void settled(String app, Instant version) {
        versions.remove(app, version);
    }
}
