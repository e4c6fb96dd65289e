/** Clocks. No other package reads the machine's time. */
@NullMarked
package io.slipway.runtime.time;

import org.jspecify.annotations.NullMarked;
