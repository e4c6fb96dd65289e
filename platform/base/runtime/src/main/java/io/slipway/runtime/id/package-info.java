/** Randomness and identifiers. No other package creates random values. */
@NullMarked
package io.slipway.runtime.id;

import org.jspecify.annotations.NullMarked;
