package io.slipway.universe.spark.application;

import io.slipway.universe.framework.Sharing;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an application asks for in place of the service's defaults.
 *
 * @param priority of its driver and executors; null for the default
 * @param revocable whether its executors run on lent resources; null for the default
 */
public record Claim(@Nullable Integer priority, @Nullable Boolean revocable) {
    private static final String PRIORITY = "spark.slipway.priority";
    private static final String REVOCABLE = "spark.slipway.revocable";

    /**
     * Reads the settings of an application.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public static Claim of(Map<String, String> properties) {
        return new Claim(
                Sharing.priority(PRIORITY, properties.getOrDefault(PRIORITY, "").strip()),
                Sharing.revocable(
                        REVOCABLE, properties.getOrDefault(REVOCABLE, "").strip()));
    }

    /** Completes it with the service's defaults. */
    public Sharing over(Sharing defaults) {
        return defaults.with(priority, revocable);
    }
}
