package io.slipway.compose.group;

import java.util.List;

/**
 * An engine in a machine of Lima. A persistent volume is a shared folder there, in which the {@code chown} of a
 * database's image can fail, so new data goes into volumes of the engine.
 *
 * @param existing the persistent volumes of the group, also those of removed apps
 */
public record VirtualEngine(List<PersistentVolume> existing) {
    /** @param path in the container; not absolute if it is not known */
    public record PersistentVolume(String app, String path) {}

    public VirtualEngine {
        existing = List.copyOf(existing);
    }

    boolean mayHaveData(String app, String path) {
        return existing.stream()
                .anyMatch(one -> one.app.equals(app) && (one.path.equals(path) || !one.path.startsWith("/")));
    }
}
