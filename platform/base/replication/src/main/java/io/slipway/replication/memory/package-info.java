/** The log in memory: implements {@code replication} on simulated time, with simulated crashes and lost leadership. */
@NullMarked
package io.slipway.replication.memory;

import org.jspecify.annotations.NullMarked;
