/** A controller for build agents, on simulated time or as a server. */
@NullMarked
package io.slipway.simulation.jenkins;

import org.jspecify.annotations.NullMarked;
