/** The scripts that set up the tunnel and the packet filter of an agent. */
@NullMarked
package io.slipway.topology.network.kernel;

import org.jspecify.annotations.NullMarked;
