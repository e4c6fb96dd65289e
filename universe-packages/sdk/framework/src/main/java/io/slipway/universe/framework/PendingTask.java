package io.slipway.universe.framework;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A task that waits for an offer.
 *
 * @param key unique among those that wait
 * @param attributes attributes that its agent must have, with their values; an empty value accepts any
 * @param jdk the Java versions that it runs on; null if its agent needs no Java
 */
public record PendingTask(
        String key,
        Size size,
        Map<String, String> attributes,
        @Nullable String jdk) {
    /** Copies the map. */
    public PendingTask {
        attributes = Map.copyOf(attributes);
    }
}
