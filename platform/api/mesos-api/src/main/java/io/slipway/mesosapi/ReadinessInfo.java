package io.slipway.mesosapi;

import java.time.Duration;
import java.util.Set;

/**
 * Tells when a new task is ready. The agent probes until it is, and never afterwards. An addition to Mesos.
 *
 * @param probe the request
 * @param statuses those that mean ready
 * @param interval the time from the end of one probe to the next
 * @param timeout the maximum duration of a probe
 * @param keepsResponse whether the last response is reported
 */
public record ReadinessInfo(
        HealthCheck.Http probe, Set<Integer> statuses, Duration interval, Duration timeout, boolean keepsResponse) {
    /** Copies the set. */
    public ReadinessInfo {
        statuses = Set.copyOf(statuses);
    }
}
