package io.slipway.scheduler.health;

import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.AppHealthCheck.Protocol;
import io.slipway.mesosapi.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Converts a task's health checks to those of its agent. The agent runs checks of every kind, so that neither the
 * scheduler nor a former leader judges tasks remotely.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/health-checks.html">Marathon: health checks</a>
 */
public final class HealthChecks {
    private HealthChecks() {}

    /**
     * Returns all health checks of a task as one check for the agent; empty when it has none.
     *
     * @param ports for each port of the task, the number at which the agent reaches it
     */
    public static Optional<HealthCheck> of(List<AppHealthCheck> checks, List<Integer> ports) {
        HealthCheck all = null;
        for (int i = checks.size() - 1; i >= 0; i--) { // agents of earlier versions run only the first
            AppHealthCheck check = checks.get(i);
            if (hasTarget(check, ports)) {
                all = of(check, ports).and(all);
            }
        }
        return Optional.ofNullable(all);
    }

    /** Earlier versions accepted Mesos checks without a port for apps without ports. */
    private static boolean hasTarget(AppHealthCheck check, List<Integer> ports) {
        return check.protocol() == Protocol.COMMAND
                || check.port() != null
                || Objects.requireNonNullElse(check.portIndex(), 0) < ports.size();
    }

    private static HealthCheck of(AppHealthCheck check, List<Integer> ports) {
        Duration delay = isOfMesos(check) ? Duration.ofSeconds(check.delaySeconds()) : Duration.ZERO;
        return new HealthCheck(
                probe(check, ports),
                delay,
                Duration.ofSeconds(check.intervalSeconds()),
                Duration.ofSeconds(check.timeoutSeconds()),
                Duration.ofSeconds(check.gracePeriodSeconds()),
                maxFailures(check));
    }

    private static HealthCheck.Probe probe(AppHealthCheck check, List<Integer> ports) {
        Protocol protocol = check.protocol();
        if (protocol == Protocol.COMMAND) {
            return new HealthCheck.Command(Objects.requireNonNullElse(check.command(), "true"));
        }
        if (protocol.isTcp()) {
            return new HealthCheck.Tcp(port(check, ports));
        }
        return new HealthCheck.Http(
                protocol.isHttps() ? "https" : "http",
                null,
                port(check, ports),
                Objects.requireNonNullElse(check.path(), "/"),
                check.ignoreHttp1xx(),
                protocol.isMesos());
    }

    private static int port(AppHealthCheck check, List<Integer> ports) {
        Integer fixed = check.port();
        if (fixed != null) {
            return fixed;
        }
        return ports.get(Objects.requireNonNullElse(check.portIndex(), 0));
    }

    /**
     * Marathon's own checks compare before they count, so they kill a task after one failure more than the limit, and
     * never with 0. Mesos checks count exactly, and with 0 kill it at the first failure.
     */
    private static int maxFailures(AppHealthCheck check) {
        int max = check.maxConsecutiveFailures();
        if (isOfMesos(check)) {
            return Math.max(1, max);
        }
        return max == 0 ? 0 : max + 1;
    }

    /** Marathon always has Mesos run command checks, whatever their protocol is called. */
    private static boolean isOfMesos(AppHealthCheck check) {
        return check.protocol().isMesos() || check.protocol() == Protocol.COMMAND;
    }
}
