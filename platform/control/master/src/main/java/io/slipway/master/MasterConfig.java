package io.slipway.master;

import io.slipway.allocator.AllocatorConfig;
import io.slipway.master.agents.UnreachablePolicy;
import io.slipway.runtime.config.Problems;
import java.time.Duration;
import java.util.Map;

/**
 * The master's configuration.
 *
 * @param clusterName the cluster's name; for display only
 * @param hostname the host name for clients
 * @param port the port for clients
 * @param version the software's version
 * @param pingInterval the interval of pings to each agent. Default 15 s
 * @param maxPings an agent is unreachable after this number of unanswered pings. Default 5
 * @param reregisterTimeout how long a new master waits for agents and frameworks to reregister. Default 10 min
 * @param goneAfter an agent that was unreachable for this time is removed permanently. Default 14 days
 * @param unreachablePolicy the limits for marking agents as unreachable
 * @param heartbeatInterval the interval of heartbeats to frameworks. Default 15 s
 * @param offerTimeout an offer that is not answered within this time is rescinded. Default 2 min
 * @param allocator the configuration of the allocator
 */
public record MasterConfig(
        String clusterName,
        String hostname,
        int port,
        String version,
        Duration pingInterval,
        int maxPings,
        Duration reregisterTimeout,
        Duration goneAfter,
        UnreachablePolicy.Settings unreachablePolicy,
        Duration heartbeatInterval,
        Duration offerTimeout,
        AllocatorConfig allocator) {
    /** @throws io.slipway.runtime.config.ConfigException with all problems */
    public MasterConfig {
        Problems problems = new Problems();
        problems.check(!hostname.isEmpty(), "master hostname: must not be empty");
        problems.check(port > 0 && port < 65536, "master port: " + port + " is not 1 to 65535");
        problems.check(maxPings > 0, "master max-pings: " + maxPings + " is not above 0");
        positive(problems, "ping-interval", pingInterval);
        positive(problems, "reregister-timeout", reregisterTimeout);
        positive(problems, "gone-after", goneAfter);
        positive(problems, "heartbeat-interval", heartbeatInterval);
        positive(problems, "offer-timeout", offerTimeout);
        problems.throwIfAny();
    }

    /** With the default limits for marking agents as unreachable. */
    public MasterConfig(
            String clusterName,
            String hostname,
            int port,
            String version,
            Duration pingInterval,
            int maxPings,
            Duration reregisterTimeout,
            Duration heartbeatInterval,
            Duration offerTimeout,
            AllocatorConfig allocator) {
        this(
                clusterName,
                hostname,
                port,
                version,
                pingInterval,
                maxPings,
                reregisterTimeout,
                Duration.ofDays(14),
                UnreachablePolicy.Settings.DEFAULT,
                heartbeatInterval,
                offerTimeout,
                allocator);
    }

    /** The defaults. */
    public static MasterConfig of(String clusterName, String hostname, int port, String version) {
        return new MasterConfig(
                clusterName,
                hostname,
                port,
                version,
                Duration.ofSeconds(15),
                5,
                Duration.ofMinutes(10),
                Duration.ofSeconds(15),
                Duration.ofMinutes(2),
                AllocatorConfig.DEFAULT);
    }

    /** The settings under the names of Mesos' flags. */
    Map<String, String> flags() {
        return Map.of(
                "cluster", clusterName,
                "hostname", hostname,
                "port", String.valueOf(port),
                "agent_ping_timeout", seconds(pingInterval),
                "max_agent_ping_timeouts", String.valueOf(maxPings),
                "agent_reregister_timeout", seconds(reregisterTimeout),
                "offer_timeout", seconds(offerTimeout));
    }

    /** After how much time without an answer an agent is unreachable. */
    Duration silenceMax() {
        return pingInterval.multipliedBy(maxPings);
    }

    private static String seconds(Duration duration) {
        return duration.toMillis() / 1000.0 + "secs";
    }

    private static void positive(Problems problems, String name, Duration value) {
        problems.check(!value.isNegative() && !value.isZero(), "master " + name + ": " + value + " is not above 0");
    }
}
