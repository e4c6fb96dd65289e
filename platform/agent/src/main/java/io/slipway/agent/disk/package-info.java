/** Stops tasks that exceed their disk, on agents with the setting {@code enforce-disk}. */
@NullMarked
package io.slipway.agent.disk;

import org.jspecify.annotations.NullMarked;
