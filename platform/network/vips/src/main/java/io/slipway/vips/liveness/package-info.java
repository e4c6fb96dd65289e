/** Finds the backends that do not answer this node, without the masters. */
@NullMarked
package io.slipway.vips.liveness;

import org.jspecify.annotations.NullMarked;
