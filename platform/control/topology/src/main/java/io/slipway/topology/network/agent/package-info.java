/** An agent's side of the container network: it configures the kernel, which carries the traffic. */
@NullMarked
package io.slipway.topology.network.agent;

import org.jspecify.annotations.NullMarked;
