/** Turns what agents, proxies and the scheduler know into the rows of a round. */
@NullMarked
package io.slipway.history.measure;

import org.jspecify.annotations.NullMarked;
