package io.slipway.agent;

import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.config.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an agent.
 *
 * @param work its work folder, with checkpoints, sandboxes and volumes; no other agent may use it
 * @param hostname the name or address at which tasks, clients and health checks reach it; unique in the cluster
 * @param port the port of its API
 * @param resources what it offers; null to detect it
 * @param attributes its attributes; {@code jdk} is added unless it is set
 * @param version the software's version
 * @param log the agent's own log file, served as {@code /slave/log}; null when there is none
 * @param containers how tasks are isolated
 * @param sandboxMaxAge sandboxes of ended tasks are deleted after this time
 * @param sandboxMaxNumber how many sandboxes of ended tasks are kept
 * @param docker how tasks with images are run
 * @param executorTokens whether executors must show their token
 * @param lending whether and when it lends idle resources
 * @param forwarding where the output of tasks is sent
 */
public record AgentConfig(
        Path work,
        String hostname,
        int port,
        @Nullable Resources resources,
        Attributes attributes,
        String version,
        @Nullable Path log,
        Containment containers,
        Duration sandboxMaxAge,
        int sandboxMaxNumber,
        Docker docker,
        boolean executorTokens,
        Lender.Settings lending,
        ForwardSettings forwarding) {
    /** A week, as in Mesos ({@code --gc_delay}). */
    public static final Duration DEFAULT_SANDBOX_MAX_AGE = Duration.ofDays(7);

    /** People rarely need the output of more ended tasks than this. */
    public static final int DEFAULT_SANDBOX_MAX_NUMBER = 500;

    /**
     * How tasks are isolated.
     *
     * @param controlGroups whether to use cgroups where the machine has them
     * @param capCpu whether to limit tasks to their share of processor time even when processors are idle
     * @param maxProcesses how many processes and threads a task may have
     * @param logBytes the size at which {@code stdout} and {@code stderr} are rotated
     * @param logFiles how many rotated files of each are kept
     * @param enforceDisk whether tasks that exceed their disk are stopped
     */
    public record Containment(
            boolean controlGroups,
            boolean capCpu,
            long maxProcesses,
            long logBytes,
            int logFiles,
            boolean enforceDisk) {
        /** Cgroups, no cap on processor time, 10,000 processes; 10 MiB and 5 rotated files for each stream. */
        public static final Containment DEFAULT = new Containment(true, false, 10_000, 10 << 20, 5, false);
    }

    /**
     * How tasks with images are run.
     *
     * @param enabled whether they are, if there is an engine
     * @param socket of the engine; null to find it
     * @param logins a Docker configuration with the logins that all tasks use; null for none
     * @param pullStall a pull fails when it has made no progress for so long
     * @param nameServers for containers with a network of their own; empty for those of the engine
     * @param publishAt the addresses of published ports; empty for the agent's and loopback
     */
    public record Docker(
            boolean enabled,
            @Nullable Path socket,
            @Nullable Path logins,
            Duration pullStall,
            List<String> nameServers,
            List<String> publishAt) {
        /** With the engine that the machine has; pulls may stall for 5 minutes. */
        public static final Docker DEFAULT = new Docker(true, null, null, Duration.ofMinutes(5), List.of(), List.of());

        /** Only processes are run. */
        public static final Docker NONE = new Docker(false, null, null, DEFAULT.pullStall(), List.of(), List.of());
    }

    /** Reports all problems at once. @throws io.slipway.runtime.config.ConfigException when there is one */
    public AgentConfig {
        work = work.toAbsolutePath().normalize();
        Problems problems = new Problems();
        problems.check(!hostname.isBlank(), "agent hostname is empty; expected a name or an address");
        problems.check(port >= 0 && port <= 65535, "agent port " + port + "; expected 0 to 65535");
        problems.check(
                !sandboxMaxAge.isNegative(), "agent sandbox age " + sandboxMaxAge + "; expected a positive duration");
        problems.check(sandboxMaxNumber >= 0, "agent sandbox number " + sandboxMaxNumber + "; expected 0 or more");
        problems.check(
                containers.logBytes() >= 1024, "agent log size " + containers.logBytes() + "; expected at least 1024");
        problems.check(containers.logFiles() >= 0, "agent log files " + containers.logFiles() + "; expected 0 or more");
        problems.check(
                containers.maxProcesses() > 0,
                "agent processes for each task " + containers.maxProcesses() + "; expected 1 or more");
        problems.throwIfAny();
    }

    /** A configuration without images, and with defaults for everything else. */
    public static AgentConfig of(Path work, String hostname, int port, String version) {
        return new AgentConfig(
                work,
                hostname,
                port,
                null,
                Attributes.NONE,
                version,
                null,
                Containment.DEFAULT,
                DEFAULT_SANDBOX_MAX_AGE,
                DEFAULT_SANDBOX_MAX_NUMBER,
                Docker.NONE,
                false,
                Lender.Settings.DEFAULT,
                ForwardSettings.NONE);
    }
}
