/** What the leader tells agents about the container network, and who may reach whom. Pure. */
@NullMarked
package io.slipway.topology.network.plan;

import org.jspecify.annotations.NullMarked;
