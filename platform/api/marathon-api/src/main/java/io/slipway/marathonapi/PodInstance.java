package io.slipway.marathonapi;

import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a pod, for the API.
 *
 * @param id instance id
 * @param status of all containers together
 * @param statusSince time of the last status change
 * @param version the version of the pod that it runs
 * @param host name of its agent; null while it waits
 * @param agentId its agent; null while it waits
 * @param region of its agent
 * @param zone of its agent
 * @param role the role that its resources are allocated to
 * @param resources null while it waits
 * @param containers in the order of the pod's definition
 * @param address its address on the container network; empty without one
 */
public record PodInstance(
        String id,
        Status status,
        Instant statusSince,
        Instant version,
        @Nullable String host,
        @Nullable String agentId,
        @Nullable String region,
        @Nullable String zone,
        String role,
        @Nullable Resources resources,
        List<Container> containers,
        String address) {
    /** Copies the list. */
    public PodInstance {
        containers = List.copyOf(containers);
    }

    /** The status of an instance, with the names of the API. */
    public enum Status {
        /** It waits for an offer. */
        PENDING,
        /** Its containers are being started. */
        STAGING,
        /** All containers run, and are healthy if that is checked. */
        STABLE,
        /** A container has failed, is unhealthy or unreachable. */
        DEGRADED,
        /** It is being stopped. */
        TERMINAL
    }

    /**
     * A container.
     *
     * @param name its name
     * @param state the task state, such as {@code TASK_RUNNING}
     * @param since time of the last state change
     * @param containerId its id on the agent, when known
     * @param endpoints its ports
     * @param healthy null if there is no check or no result yet
     * @param message the last message about it
     * @param exitCode null while its process runs
     */
    public record Container(
            String name,
            String state,
            Instant since,
            @Nullable String containerId,
            List<Endpoint> endpoints,
            @Nullable Boolean healthy,
            String message,
            @Nullable Integer exitCode) {
        /** Copies the list. */
        public Container {
            endpoints = List.copyOf(endpoints);
        }
    }

    /** A port of a container, with the host's port when it has one. */
    public record Endpoint(String name, @Nullable Integer hostPort) {}
}
