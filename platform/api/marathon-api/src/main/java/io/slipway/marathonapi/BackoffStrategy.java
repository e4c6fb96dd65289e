package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Catalogue;
import java.time.Duration;

/**
 * The delay of launches after failures.
 *
 * @param backoffSeconds delay after the first failure
 * @param factor multiplies the delay after each further failure; at least 1
 * @param maxLaunchDelaySeconds maximum delay
 */
public record BackoffStrategy(int backoffSeconds, double factor, int maxLaunchDelaySeconds) {
    /** Marathon's default. */
    public static final BackoffStrategy DEFAULT = new BackoffStrategy(
            (int) Catalogue.field("Backoff", "backoff").number(),
            Catalogue.field("Backoff", "backoffFactor").number(),
            (int) Catalogue.field("Backoff", "maxLaunchDelay").number());

    /** The delay after the first failure. */
    public Duration first() {
        return Duration.ofSeconds(Math.min(backoffSeconds, maxLaunchDelaySeconds));
    }

    /** The delay after the next failure, if the last one was {@code delay}. */
    public Duration after(Duration delay) {
        double millis = Math.min(delay.toMillis() * factor, maxLaunchDelaySeconds * 1000.0);
        return Duration.ofMillis((long) millis);
    }
}
