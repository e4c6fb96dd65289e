/** The commands for the edge load balancer. */
@NullMarked
package io.slipway.cli.edge;

import org.jspecify.annotations.NullMarked;
