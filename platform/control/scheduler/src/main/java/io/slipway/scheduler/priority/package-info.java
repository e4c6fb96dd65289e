/** The scheduler's part in preemption, which the master decides. */
@NullMarked
package io.slipway.scheduler.priority;

import org.jspecify.annotations.NullMarked;
