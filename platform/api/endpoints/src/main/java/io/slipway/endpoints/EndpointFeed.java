package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;

/** All apps with their endpoints, now and whenever something changes. Thread-safe. */
public interface EndpointFeed {
    /** All apps as they are now. */
    PersistentMap<PathId, AppEndpoints> apps();

    /** Calls the listener once with all apps, then after each change. */
    void subscribe(Listener listener);

    /** Receives changes, one after the other, on the publisher's thread. Must not block. */
    @FunctionalInterface
    interface Listener {
        /**
         * Apps or their endpoints have changed. {@link PersistentMap#changesTo} finds which, at the cost of the change.
         *
         * @param before what the previous call had as {@code after}; empty in the first call
         */
        void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after);
    }
}
