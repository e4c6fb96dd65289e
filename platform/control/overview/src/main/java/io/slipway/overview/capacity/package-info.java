/** What is booked and used, and forecasts of what fits, by the real rules of placement and preemption. */
@NullMarked
package io.slipway.overview.capacity;

import org.jspecify.annotations.NullMarked;
