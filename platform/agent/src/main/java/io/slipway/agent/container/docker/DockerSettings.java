package io.slipway.agent.container.docker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of containers with images.
 *
 * @param socket of the engine
 * @param state a folder for what must be remembered; only the agent has access to it
 * @param agent marks this agent's containers; unique on the machine
 * @param hostname the agent's address
 * @param logins a Docker configuration with the logins that all tasks use; null for none
 * @param pullStall a pull fails when it has made no progress for so long
 * @param nameServers for containers with a network of their own; empty for those of the engine
 * @param publishAt the addresses of published ports; empty for the agent's and loopback
 * @param limits of each container
 */
public record DockerSettings(
        Path socket,
        Path state,
        String agent,
        String hostname,
        @Nullable Path logins,
        Duration pullStall,
        List<String> nameServers,
        List<String> publishAt,
        Limits limits) {
    /** The folder with the seccomp profiles that tasks can name. */
    Path profiles() {
        return state.resolveSibling("seccomp");
    }

    /**
     * The limits that are the same for all containers.
     *
     * @param enforced whether processor time, memory and processes are limited
     * @param capCpu whether to limit tasks to their share of processor time even when processors are idle
     * @param maxProcesses how many processes and threads a task may have
     * @param logBytes the size at which {@code stdout} and {@code stderr} are rotated
     * @param logFiles how many rotated files of each are kept
     */
    public record Limits(boolean enforced, boolean capCpu, long maxProcesses, long logBytes, int logFiles) {}
}
