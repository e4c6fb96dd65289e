/** The exact fair shares of a cluster, to compare the allocator with. */
@NullMarked
package io.slipway.simulation.share;

import org.jspecify.annotations.NullMarked;
