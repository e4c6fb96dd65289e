package io.slipway.marathonapi;

import org.jspecify.annotations.Nullable;

/**
 * A health check of an app.
 *
 * @param protocol the kind of check
 * @param path path of HTTP checks; null means {@code /}
 * @param portIndex index of the port in the app's ports
 * @param port a fixed port, instead of {@code portIndex}
 * @param command the shell command of a COMMAND check
 * @param gracePeriodSeconds failures before the first success are ignored for this time
 * @param intervalSeconds time between two checks
 * @param timeoutSeconds a check that takes longer fails
 * @param maxConsecutiveFailures number of failures in a row after which the task is killed; 0 means never, and for
 *     COMMAND and MESOS checks after the first one
 * @param delaySeconds delay before the first check (COMMAND and MESOS checks)
 * @param ignoreHttp1xx whether a response with a 1xx status is ignored
 * @param ipProtocol {@code IPv4} or {@code IPv6}
 */
public record AppHealthCheck(
        Protocol protocol,
        @Nullable String path,
        @Nullable Integer portIndex,
        @Nullable Integer port,
        @Nullable String command,
        int gracePeriodSeconds,
        int intervalSeconds,
        int timeoutSeconds,
        int maxConsecutiveFailures,
        int delaySeconds,
        boolean ignoreHttp1xx,
        String ipProtocol) {
    /** The kinds of checks. */
    public enum Protocol {
        HTTP,
        HTTPS,
        TCP,
        COMMAND,
        MESOS_HTTP,
        MESOS_HTTPS,
        MESOS_TCP;

        /** Whether it sends an HTTP request. */
        public boolean isHttp() {
            return this == HTTP || this == HTTPS || this == MESOS_HTTP || this == MESOS_HTTPS;
        }

        /** Whether it sends an HTTP request over TLS. */
        public boolean isHttps() {
            return this == HTTPS || this == MESOS_HTTPS;
        }

        /** Whether it only opens a connection. */
        public boolean isTcp() {
            return this == TCP || this == MESOS_TCP;
        }

        /** Whether the agent runs it, instead of the scheduler. */
        public boolean isMesos() {
            return this == MESOS_HTTP || this == MESOS_HTTPS || this == MESOS_TCP;
        }
    }

    /** Returns a copy with this port index. */
    AppHealthCheck atPort(int index) {
        return new AppHealthCheck(
                protocol,
                path,
                index,
                port,
                command,
                gracePeriodSeconds,
                intervalSeconds,
                timeoutSeconds,
                maxConsecutiveFailures,
                delaySeconds,
                ignoreHttp1xx,
                ipProtocol);
    }
}
