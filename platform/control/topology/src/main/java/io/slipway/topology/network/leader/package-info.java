/** The masters' side of the container network: its stored state, the plan for agents, and its API. */
@NullMarked
package io.slipway.topology.network.leader;

import org.jspecify.annotations.NullMarked;
