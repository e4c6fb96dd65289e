package io.slipway.scheduler.health;

import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.AppHealthCheck.Protocol;
import io.slipway.mesosapi.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Converts a task's health checks to those of its agent. The agent runs checks of every kind, so that neither the
 * scheduler nor a former leader judges tasks remotely.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/health-checks.html">Marathon: health checks</a>
 */
public final class HealthChecks {
    /**
     * The least time that a task of Slipway's own packages gets for its start. On a busy machine that takes many times
     * as long as usual, and a new task would begin it again. One that hangs is reported as a problem before this ends.
     */
    public static final Duration PACKAGE_START = Duration.ofMinutes(30);

    /** Those whose frozen definitions give less time. The list never grows: other packages set their own times. */
    private static final Set<String> OWN_PACKAGES = Set.of(
            "edge",
            "hudson",
            "jenkins",
            "jenkins-agents",
            "kafka-connect",
            "kairosdb",
            "registry",
            "spark",
            "spark-connect",
            "timeseries");

    private HealthChecks() {}

    /**
     * Returns all health checks of a task as one check for the agent; empty when it has none.
     *
     * @param labels those of the task
     * @param ports for each port of the task, the number at which the agent reaches it
     */
    public static Optional<HealthCheck> of(
            List<AppHealthCheck> checks, Map<String, String> labels, List<Integer> ports) {
        boolean ownPackage = OWN_PACKAGES.contains(labels.getOrDefault("DCOS_PACKAGE_NAME", ""));
        HealthCheck all = null;
        for (int i = checks.size() - 1; i >= 0; i--) {
            AppHealthCheck check = checks.get(i);
            if (hasTarget(check, ports)) {
                all = of(check, ownPackage, ports).and(all);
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

    private static HealthCheck of(AppHealthCheck check, boolean ownPackage, List<Integer> ports) {
        Duration delay = isOfMesos(check) ? Duration.ofSeconds(check.delaySeconds()) : Duration.ZERO;
        return new HealthCheck(
                probe(check, ports),
                delay,
                Duration.ofSeconds(check.intervalSeconds()),
                Duration.ofSeconds(check.timeoutSeconds()),
                ownPackage ? graceOfPackage(check) : Duration.ofSeconds(check.gracePeriodSeconds()),
                maxFailures(check));
    }

    /** A check that cannot kill its task so early stays as it is. */
    private static Duration graceOfPackage(AppHealthCheck check) {
        Duration grace = Duration.ofSeconds(check.gracePeriodSeconds());
        int failures = maxFailures(check);
        Duration earliestKill = grace.plusSeconds((failures - 1L) * check.intervalSeconds());
        return failures > 0 && earliestKill.compareTo(PACKAGE_START) < 0 ? PACKAGE_START : grace;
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
    static int maxFailures(AppHealthCheck check) {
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
