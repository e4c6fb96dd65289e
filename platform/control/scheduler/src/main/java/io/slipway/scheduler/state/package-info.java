/** The scheduler's durable state, which changes only by applying records of the log. */
@NullMarked
package io.slipway.scheduler.state;

import org.jspecify.annotations.NullMarked;
