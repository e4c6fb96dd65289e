/** Shutdown of nodes of stateful services: those that are no longer needed move their data to the others first. */
@NullMarked
package io.slipway.universe.discovery.shutdown;

import org.jspecify.annotations.NullMarked;
