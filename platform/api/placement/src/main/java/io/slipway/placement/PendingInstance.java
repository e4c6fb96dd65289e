package io.slipway.placement;

import org.jspecify.annotations.Nullable;

/**
 * An instance that waits to be placed.
 *
 * @param requirements its requirements
 * @param index its index in the app
 * @param dataLocation the location of its data; null if it has none yet
 */
public record PendingInstance(
        Requirements requirements, int index, @Nullable DataLocation dataLocation) {}
