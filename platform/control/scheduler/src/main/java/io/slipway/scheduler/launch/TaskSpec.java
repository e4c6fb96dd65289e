package io.slipway.scheduler.launch;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import java.util.List;

/**
 * The values of one instance that differ from those of the other instances of its app or pod.
 *
 * @param taskId the task's id
 * @param index the instance's index
 * @param agentId the agent
 * @param hostname that agent's host name
 * @param role the role whose resources it uses
 * @param resources its resources
 * @param ports host ports in the order of the app's ports; -1 for a port without one
 * @param frontDoor the cluster's URL
 * @param enforceGroupRole whether the app's top-level group enforces its role
 * @param volumes its persistent volumes
 */
public record TaskSpec(
        TaskId taskId,
        int index,
        AgentId agentId,
        String hostname,
        String role,
        Resources resources,
        List<Integer> ports,
        String frontDoor,
        boolean enforceGroupRole,
        List<PersistentVolume> volumes) {

    /** Copies the lists. */
    public TaskSpec {
        ports = List.copyOf(ports);
        volumes = List.copyOf(volumes);
    }
}
