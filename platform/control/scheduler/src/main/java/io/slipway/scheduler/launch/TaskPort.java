package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A port of a placed instance.
 *
 * @param host its port on the host; -1 for none
 * @param reachable the number for the task, its checks and discovery: the host's port, or else that of the container
 */
record TaskPort(PortRequest request, int host, int reachable) {
    private static final int FIRST_UNPRIVILEGED_PORT = 1025;

    /** The ports of all tasks of an instance. Only a single task gets a number for a port that has none at all. */
    static List<TaskPort> of(TaskTemplate template, List<Integer> hostPorts) {
        List<TaskPort> ports = new ArrayList<>();
        for (PortRequest request : template.ports()) {
            int host = hostPorts.get(ports.size());
            int given = Objects.requireNonNullElse(request.containerPort(), 0);
            int inside = given == 0 && !template.isGroup() ? FIRST_UNPRIVILEGED_PORT + ports.size() : given;
            ports.add(new TaskPort(request, host, host > 0 ? host : inside));
        }
        return ports;
    }

    boolean isOnHost() {
        return host > 0;
    }

    String name() {
        return Objects.requireNonNullElse(request.name(), "");
    }

    /** One entry for each protocol. */
    Stream<DiscoveryInfo.Port> discovery() {
        Map<String, String> labels = new LinkedHashMap<>(request.labels());
        labels.put("network-scope", isOnHost() ? "host" : "container");
        return protocols().map(protocol -> new DiscoveryInfo.Port(reachable, name(), protocol, labels));
    }

    /** One mapping for each protocol, if a port of the host leads to one of the container. */
    Stream<ContainerInfo.PortMapping> mappings() {
        Integer inside = request.containerPort();
        return inside == null || !isOnHost()
                ? Stream.empty()
                : protocols()
                        .map(protocol -> new ContainerInfo.PortMapping(host, inside == 0 ? host : inside, protocol));
    }

    private Stream<String> protocols() {
        return Stream.of(request.protocol().split(","));
    }
}
