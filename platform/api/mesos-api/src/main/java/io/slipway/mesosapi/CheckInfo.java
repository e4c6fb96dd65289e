package io.slipway.mesosapi;

import java.time.Duration;

/**
 * A check whose result is reported, and has no effect on the task.
 *
 * @param probe the test
 * @param delay the time before the first probe
 * @param interval the time from the end of one probe to the next
 * @param timeout a probe that takes longer has no result
 */
public record CheckInfo(HealthCheck.Probe probe, Duration delay, Duration interval, Duration timeout) {}
