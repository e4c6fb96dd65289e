package io.slipway.placement;

import io.slipway.mesosapi.AgentId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The location of an instance's data. The instance can only run there, with the same ports.
 *
 * @param agentId the agent with its persistent volumes
 * @param hostname the agent's host name
 * @param ports the host ports of its last task, in the order of the app's ports
 * @param claim the name of its claim
 * @param volumes those that it has had, by container path
 */
public record DataLocation(
        AgentId agentId, String hostname, List<Integer> ports, String claim, Map<String, Existing> volumes) {
    /** Copies the collections. */
    public DataLocation {
        ports = List.copyOf(ports);
        volumes = Map.copyOf(volumes);
    }

    /** @param disk the root of the further disk with its data; null for the agent's own */
    public record Existing(String id, @Nullable String disk) {}
}
