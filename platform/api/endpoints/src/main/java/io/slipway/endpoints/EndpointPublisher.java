package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.List;

/** The publisher's side of an {@link EndpointFeed}. Thread-safe. */
public final class EndpointPublisher implements EndpointFeed {
    private final List<Listener> listeners = new ArrayList<>();
    private volatile PersistentMap<PathId, AppEndpoints> apps = PersistentMap.of();

    @Override
    public PersistentMap<PathId, AppEndpoints> apps() {
        return apps;
    }

    /** Publishes all apps as they are now. Does nothing if it is the map of the last call. */
    @SuppressWarnings("ReferenceEquality") // a comparison of all endpoints would cost more than a superfluous call
    public synchronized void publish(PersistentMap<PathId, AppEndpoints> next) {
        PersistentMap<PathId, AppEndpoints> before = apps;
        if (next != before) {
            apps = next;
            listeners.forEach(listener -> listener.changed(before, next));
        }
    }

    @Override
    public synchronized void subscribe(Listener listener) {
        listener.changed(PersistentMap.of(), apps);
        listeners.add(listener);
    }
}
