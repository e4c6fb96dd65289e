package io.slipway.topology.network;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;

/** Makes tasks for tests. */
public final class Tasks {
    private Tasks() {}

    /** Returns a process of an app with one host port. The uid 0 leaves it unconfined. */
    public static TaskInfo process(String app, int uid, int port, Map<String, String> portLabels) {
        TaskInfo task = task(app, port, "ports:[" + port + "-" + port + "]", portLabels);
        return uid == 0 ? task : new Confinement("team", uid, false).stamp(task);
    }

    private static TaskInfo task(String app, int port, String resources, Map<String, String> portLabels) {
        return new TaskInfo(
                app,
                new TaskId(app.substring(1).replace('/', '_') + ".instance-b1f0e8ab-011f-11f2-8cf0-9d16ff7" + port
                        + "._app.1"),
                new AgentId("S1"),
                Resources.parse(resources),
                CommandInfo.NONE,
                List.of(),
                null,
                null,
                new DiscoveryInfo("FRAMEWORK", app, List.of(new DiscoveryInfo.Port(port, "main", "tcp", portLabels))),
                Map.of(),
                "*");
    }

    /** Returns a container. On the bridge, its host port leads to its port 80. */
    public static TaskInfo container(String app, int uid, int port, ContainerInfo.Network.Mode mode) {
        return inContainer(
                process(app, uid, port, Map.of()),
                mode,
                mode == ContainerInfo.Network.Mode.HOST
                        ? List.of()
                        : List.of(new ContainerInfo.PortMapping(port, 80, "tcp")));
    }

    /** Returns a container on the bridge that declares a port, and has none of the host. */
    public static TaskInfo unbooked(String app, int port, Map<String, String> portLabels) {
        return inContainer(task(app, port, "cpus:1", portLabels), ContainerInfo.Network.Mode.BRIDGE, List.of());
    }

    private static TaskInfo inContainer(
            TaskInfo task, ContainerInfo.Network.Mode mode, List<ContainerInfo.PortMapping> mappings) {
        return task.in(new ContainerInfo(
                ContainerInfo.Type.DOCKER,
                "image",
                false,
                false,
                List.of(),
                new ContainerInfo.Network(mode, null),
                mappings,
                List.of(),
                null));
    }
}
