package io.slipway.marathonapi;

import java.util.Set;

/**
 * A check that shows a deployment whether a new instance is ready to replace an old one.
 *
 * @param name a readable name
 * @param protocol {@code HTTP} or {@code HTTPS}
 * @param path with a leading slash
 * @param portName name of the port
 * @param intervalSeconds time between two checks
 * @param timeoutSeconds a check that takes longer fails
 * @param httpStatusCodesForReady status codes that mean ready
 * @param preserveLastResponse whether the API shows the last response
 */
public record ReadinessCheck(
        String name,
        String protocol,
        String path,
        String portName,
        int intervalSeconds,
        int timeoutSeconds,
        Set<Integer> httpStatusCodesForReady,
        boolean preserveLastResponse) {
    /** Copies the set. */
    public ReadinessCheck {
        httpStatusCodesForReady =
                java.util.Collections.unmodifiableSortedSet(new java.util.TreeSet<>(httpStatusCodesForReady));
    }
}
