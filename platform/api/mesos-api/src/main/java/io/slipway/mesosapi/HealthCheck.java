package io.slipway.mesosapi;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A health check, which an agent runs for a task.
 *
 * @param probe the test
 * @param delay the time before the first probe
 * @param interval the time from the end of one probe to the next
 * @param timeout the maximum duration of a probe
 * @param grace failures are ignored during this time, until the first success
 * @param maxConsecutiveFailures the task is killed after this many consecutive failures; 0: never
 * @param also another check that the task must also pass; an addition to Mesos, which has one check for each task
 */
public record HealthCheck(
        Probe probe,
        Duration delay,
        Duration interval,
        Duration timeout,
        Duration grace,
        int maxConsecutiveFailures,
        @Nullable HealthCheck also) {
    /** A single check. */
    public HealthCheck(
            Probe probe,
            Duration delay,
            Duration interval,
            Duration timeout,
            Duration grace,
            int maxConsecutiveFailures) {
        this(probe, delay, interval, timeout, grace, maxConsecutiveFailures, null);
    }

    /** A copy with an additional check. */
    public HealthCheck and(@Nullable HealthCheck other) {
        return new HealthCheck(probe, delay, interval, timeout, grace, maxConsecutiveFailures, other);
    }

    /** The test of a health check. */
    public sealed interface Probe {}

    /**
     * An HTTP GET; healthy if the status is 200 to 399.
     *
     * @param scheme {@code http} or {@code https}; certificates are not verified
     * @param host the host; null for the task's own address
     * @param port the port
     * @param path with a leading slash
     * @param ignoreInformational whether to ignore 1xx responses instead of counting them as failures
     * @param followRedirects whether to follow redirects, as in Mesos, or to count the redirect itself as success, as
     *     in Marathon's own checks
     */
    public record Http(
            String scheme,
            @Nullable String host,
            int port,
            String path,
            boolean ignoreInformational,
            boolean followRedirects)
            implements Probe {
        /** Does not follow redirects. */
        public Http(String scheme, @Nullable String host, int port, String path, boolean ignoreInformational) {
            this(scheme, host, port, path, ignoreInformational, false);
        }
    }

    /**
     * A TCP connection; healthy if it is accepted.
     *
     * @param port the port
     */
    public record Tcp(int port) implements Probe {}

    /**
     * A shell command in the task's sandbox and environment; healthy if it exits with 0.
     *
     * @param command for {@code /bin/sh -c}
     */
    public record Command(String command) implements Probe {}
}
