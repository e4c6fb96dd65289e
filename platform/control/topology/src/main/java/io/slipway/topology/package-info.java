/** Derives names and virtual IPs from the state of the cluster, and serves them on each node. */
@NullMarked
package io.slipway.topology;

import org.jspecify.annotations.NullMarked;
