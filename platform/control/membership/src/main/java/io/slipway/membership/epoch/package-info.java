/** Epochs: a restore begins a new one, and the masters of earlier ones stop. */
@NullMarked
package io.slipway.membership.epoch;

import org.jspecify.annotations.NullMarked;
