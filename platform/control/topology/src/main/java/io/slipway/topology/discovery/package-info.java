/** Prometheus' HTTP service discovery for nodes and tasks. */
@NullMarked
package io.slipway.topology.discovery;

import org.jspecify.annotations.NullMarked;
