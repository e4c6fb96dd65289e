package io.slipway.admission;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a reusable token fixes for each machine that joins with it.
 *
 * @param attributes as in {@code agent.conf}, the pool among them
 * @param isPublic whether its resources are for the role {@code slave_public}
 * @param forgetAfterMs how long it can be away before it is removed
 * @param release what the token's cloud-init file installs; empty for a token without such a file
 */
public record Terms(Map<String, String> attributes, boolean isPublic, long forgetAfterMs, Optional<String> release) {
    /** Copies the map. */
    public Terms {
        attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
    }

    Duration forgetAfter() {
        return Duration.ofMillis(forgetAfterMs);
    }
}
