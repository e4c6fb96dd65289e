package io.slipway.master.offers;

import io.slipway.allocator.Holder;
import io.slipway.mesosapi.Offer;
import java.time.Instant;

/**
 * An offer that was not accepted, declined or rescinded yet.
 *
 * @param offer the offer as sent
 * @param madeAt the wall-clock time, for display
 * @param madeNanos the monotonic time
 */
public record OpenOffer(Offer offer, Instant madeAt, long madeNanos) {
    /** The framework and role that its resources are charged to. */
    public Holder holder() {
        return new Holder(offer.frameworkId().value(), offer.role());
    }
}
