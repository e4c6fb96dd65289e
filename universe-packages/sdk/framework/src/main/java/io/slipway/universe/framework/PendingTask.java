package io.slipway.universe.framework;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A task that waits for an offer.
 *
 * @param key unique among those that wait
 * @param attributes attributes that its agent must have, with their values; an empty value accepts any
 * @param jdk the Java versions that it runs on; null if its agent needs no Java
 * @param workload what it belongs to, as users know it. Tasks of a workload only differ in their keys
 */
public record PendingTask(
        String key,
        Size size,
        Map<String, String> attributes,
        @Nullable String jdk,
        String workload,
        Sharing sharing) {
    /** Copies the map. */
    public PendingTask {
        attributes = Map.copyOf(attributes);
    }

    /** A task without a priority. */
    public PendingTask(String key, Size size, Map<String, String> attributes, @Nullable String jdk) {
        this(key, size, attributes, jdk, key, Sharing.NONE);
    }

    /** A copy that belongs to a workload. */
    public PendingTask of(String name, Sharing how) {
        return new PendingTask(key, size, attributes, jdk, name, how);
    }
}
