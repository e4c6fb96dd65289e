package io.slipway.mesosapi;

import java.time.Duration;

/**
 * How long declined resources are not offered to the same framework again.
 *
 * @param refuse zero for no filter; the master limits it to 365 days
 */
public record Filters(Duration refuse) {
    /** Five seconds. */
    public static final Filters DEFAULT = new Filters(Duration.ofSeconds(5));
}
