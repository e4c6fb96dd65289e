package io.slipway.scheduler.instance;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.placement.Node;
import io.slipway.placement.Room;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current task of an instance: where it runs and what was reported. A pod has several tasks, listed in
 * {@code tasks}; the state of the run then covers all of them.
 *
 * @param agentId the agent
 * @param hostname the agent's host name
 * @param role the role whose resources it uses
 * @param resources its resources
 * @param ports its host ports, in the order of the app's ports; -1 for a port that has no host port
 * @param volumes its persistent volumes
 * @param attributes the agent's attributes at launch
 * @param stagedAt when the launch was sent to the master
 * @param startedAt when it was first reported as running
 * @param healthy the result of its health check; null when unknown
 * @param health the details of its health check
 * @param message the last reported message, such as the progress of a download
 * @param containerId its container, if known
 * @param tasks for a pod, one per container; empty for an app, which has a single task
 * @param checks the results of the check and the readiness check of an app
 * @param address its address on the container network; empty without one
 */
public record Run(
        AgentId agentId,
        String hostname,
        String role,
        Resources resources,
        List<Integer> ports,
        List<PersistentVolume> volumes,
        Attributes attributes,
        Instant stagedAt,
        @Nullable Instant startedAt,
        @Nullable Boolean healthy,
        @Nullable HealthReport health,
        String message,
        @Nullable ContainerId containerId,
        List<PodTask> tasks,
        CheckResults checks,
        String address) {

    /** Copies the lists. */
    public Run {
        ports = List.copyOf(ports);
        volumes = List.copyOf(volumes);
        tasks = List.copyOf(tasks);
    }

    /** Creates the run of an app. */
    public Run(
            AgentId agentId,
            String hostname,
            String role,
            Resources resources,
            List<Integer> ports,
            List<PersistentVolume> volumes,
            Attributes attributes,
            Instant stagedAt,
            @Nullable Instant startedAt,
            @Nullable Boolean healthy,
            @Nullable HealthReport health,
            String message,
            @Nullable ContainerId containerId) {
        this(
                agentId,
                hostname,
                role,
                resources,
                ports,
                volumes,
                attributes,
                stagedAt,
                startedAt,
                healthy,
                health,
                message,
                containerId,
                List.of(),
                CheckResults.NONE,
                "");
    }

    /** Returns a copy with these tasks. */
    public Run with(List<PodTask> others) {
        return new Run(
                agentId,
                hostname,
                role,
                resources,
                ports,
                volumes,
                attributes,
                stagedAt,
                startedAt,
                healthy,
                health,
                message,
                containerId,
                others,
                checks,
                address);
    }

    /** Returns a copy whose agent has another host name. */
    Run at(String host) {
        return new Run(
                agentId,
                host,
                role,
                resources,
                ports,
                volumes,
                attributes,
                stagedAt,
                startedAt,
                healthy,
                health,
                message,
                containerId,
                tasks,
                checks,
                address);
    }

    /** Returns a copy with these results. */
    public Run with(CheckResults results) {
        return results.equals(checks)
                ? this
                : new Run(
                        agentId,
                        hostname,
                        role,
                        resources,
                        ports,
                        volumes,
                        attributes,
                        stagedAt,
                        startedAt,
                        healthy,
                        health,
                        message,
                        containerId,
                        tasks,
                        results,
                        address);
    }

    /** Returns a copy with a reported address. An update without one keeps the known address. */
    Run withAddress(String reported) {
        return reported.isEmpty() || reported.equals(address)
                ? this
                : new Run(
                        agentId,
                        hostname,
                        role,
                        resources,
                        ports,
                        volumes,
                        attributes,
                        stagedAt,
                        startedAt,
                        healthy,
                        health,
                        message,
                        containerId,
                        tasks,
                        checks,
                        reported);
    }

    /** Whether the runs differ only in what was reported of their single task. */
    boolean isSamePlace(Run other) {
        return agentId.equals(other.agentId)
                && hostname.equals(other.hostname)
                && role.equals(other.role)
                && resources.equals(other.resources)
                && ports.equals(other.ports)
                && volumes.equals(other.volumes)
                && attributes.equals(other.attributes)
                && stagedAt.equals(other.stagedAt)
                && tasks.isEmpty();
    }

    /** Returns a copy with newly reported values. */
    Run reported(
            @Nullable Instant started,
            @Nullable Boolean isHealthy,
            @Nullable HealthReport report,
            String newMessage,
            @Nullable ContainerId container) {
        return new Run(
                agentId,
                hostname,
                role,
                resources,
                ports,
                volumes,
                attributes,
                stagedAt,
                started,
                isHealthy,
                report,
                newMessage,
                container,
                tasks,
                checks,
                address);
    }

    /** Where it runs, and what it takes there. */
    public Room.Seat seat() {
        return new Room.Seat(new Node(agentId, hostname, attributes), role, resources);
    }
}
