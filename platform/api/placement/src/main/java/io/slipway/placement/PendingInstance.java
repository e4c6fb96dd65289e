package io.slipway.placement;

import io.slipway.mesosapi.AgentId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance that waits to be placed.
 *
 * @param requirements its requirements
 * @param index its index in the app
 * @param dataLocation the location of its data; null if it has none yet
 * @param failedOn the agents on which it has failed to start, the latest first; it goes there only for want of others
 * @param patient whether it may be given a better place that is not {@linkplain OfferCapacity#offered offered} yet
 */
public record PendingInstance(
        Requirements requirements,
        int index,
        @Nullable DataLocation dataLocation,
        List<AgentId> failedOn,
        boolean patient) {
    /** An instance that has not failed, and takes the best of what is offered. */
    public PendingInstance(Requirements requirements, int index, @Nullable DataLocation dataLocation) {
        this(requirements, index, dataLocation, List.of(), false);
    }
}
