package io.slipway.scheduler.instance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The location of a persistent volume.
 *
 * @param persistenceId the volume's id
 * @param app the app that it belongs to
 * @param index the index of the instance that uses it
 * @param containerPath its path in the definition
 * @param agentId the agent that has it
 * @param hostname that agent's host name
 * @param ports the last host ports of the instance, in the order of the app's ports
 * @param doomed whether it will be destroyed; no instance returns to it
 * @param disk the root of the further disk that it is on; null for the agent's own
 */
public record VolumeLocation(
        @JsonProperty("id") String persistenceId,
        PathId app,
        int index,
        @JsonProperty("path") String containerPath,
        @JsonProperty("agent") AgentId agentId,
        String hostname,
        List<Integer> ports,
        boolean doomed,
        @Nullable String disk) {
    /** Copies the list. */
    public VolumeLocation {
        ports = List.copyOf(ports);
    }

    /** Returns a copy that is marked to be destroyed. */
    public VolumeLocation condemned() {
        return new VolumeLocation(persistenceId, app, index, containerPath, agentId, hostname, ports, true, disk);
    }

    /** Returns a copy whose agent has another host name. */
    public VolumeLocation at(String host) {
        return new VolumeLocation(persistenceId, app, index, containerPath, agentId, host, ports, doomed, disk);
    }
}
