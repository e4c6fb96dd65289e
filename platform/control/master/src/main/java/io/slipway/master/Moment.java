package io.slipway.master;

import java.time.Instant;

/**
 * The time of a decision.
 *
 * @param now the wall-clock time, for display and API fields
 * @param nanos the monotonic time, for durations
 */
record Moment(Instant now, long nanos) {}
