package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PortRequest;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import java.util.List;

/**
 * The values of one task that differ from those of the app's other tasks.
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
    private static final int FIRST_UNPRIVILEGED_PORT = 1025;

    /** Copies the lists. */
    public TaskSpec {
        ports = List.copyOf(ports);
        volumes = List.copyOf(volumes);
    }

    /**
     * The port number to pass to the task for {@code request}, the app's {@code i}-th port: its host port, or its
     * container port if it has no host port.
     */
    int effectivePort(PortRequest request, int i) {
        int host = ports.get(i);
        if (host > 0) {
            return host;
        }
        Integer container = request.containerPort();
        return container == null || container == 0 ? FIRST_UNPRIVILEGED_PORT + i : container;
    }
}
