package io.slipway.topology.discovery;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Resources;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes nodes and tasks as Prometheus' {@code http_sd_config} expects them. Pure. */
public final class ScrapeTargets {
    /** The labels of DC/OS, on a port or with the index on the task. */
    private static final String FORMAT = "DCOS_METRICS_FORMAT";

    private static final String ENDPOINT = "DCOS_METRICS_ENDPOINT";
    private static final String PORT_INDEX = "DCOS_METRICS_PORT_INDEX";

    record Group(List<String> targets, Map<String, String> labels) {}

    private ScrapeTargets() {}

    static Group master(String id, URI door) {
        return new Group(
                List.of(door.getRawAuthority()),
                new TreeMap<>(Map.of(
                        "__scheme__",
                        door.getScheme(),
                        "__meta_slipway_id",
                        id,
                        "__meta_slipway_proxy_path",
                        DiscoveryApi.MASTERS + id + "/metrics",
                        "instance",
                        door.getRawAuthority(),
                        "process",
                        "master")));
    }

    /**
     * Only masters may connect to an agent. Prometheus keeps the last list of a master that is down, so {@code via}
     * tells the way through that one from the way that works.
     */
    static Group agent(AgentInfo agent, URI leader) {
        String id = Objects.requireNonNull(agent.id()).value();
        String path = "/agent/" + id + "/metrics";
        return new Group(
                List.of(leader.getRawAuthority()),
                new TreeMap<>(Map.of(
                        "__scheme__",
                        leader.getScheme(),
                        "__metrics_path__",
                        path,
                        "__meta_slipway_id",
                        id,
                        "__meta_slipway_proxy_path",
                        path,
                        "instance",
                        address(agent.hostname(), agent.port()),
                        "process",
                        "agent",
                        "via",
                        leader.getRawAuthority())));
    }

    /** Each port of the task that has metrics. It must own the port, or it could have any server on its node called. */
    static List<Group> task(TaskInfo task, PathId path, String host) {
        DiscoveryInfo discovery = task.discovery();
        List<DiscoveryInfo.Port> ports = discovery == null ? List.of() : discovery.ports();
        List<Integer> numbers =
                ports.stream().map(DiscoveryInfo.Port::number).distinct().toList();
        List<Group> groups = new ArrayList<>();
        for (DiscoveryInfo.Port port : ports) {
            boolean indexed = String.valueOf(numbers.indexOf(port.number()))
                    .equals(task.labels().getOrDefault(PORT_INDEX, "0"));
            Map<String, String> wishes = new HashMap<>(indexed ? task.labels() : Map.of());
            wishes.putAll(port.labels());
            String format = wishes.getOrDefault(FORMAT, port.name().equals("metrics") ? "prometheus" : "");
            if (format.equals("prometheus") && !port.protocol().equals("udp") && owns(task, port.number())) {
                Map<String, String> labels = new TreeMap<>(Map.of(
                        "__metrics_path__",
                        wishes.getOrDefault(ENDPOINT, "/metrics"),
                        "__meta_slipway_task",
                        task.taskId().value(),
                        "__meta_slipway_port_name",
                        port.name(),
                        "node",
                        host,
                        "app",
                        path.isRoot() ? task.name() : path.toString()));
                path.segments().stream().findFirst().ifPresent(team -> labels.put("team", team));
                groups.add(new Group(List.of(address(host, port.number())), labels));
            }
        }
        return groups;
    }

    /** Returns the host ports of a task that have metrics. */
    public static Set<Integer> ports(TaskInfo task) {
        return task(task, PathId.ROOT, "").stream()
                .map(group -> Integer.valueOf(group.targets().get(0).substring(1)))
                .collect(Collectors.toSet());
    }

    private static boolean owns(TaskInfo task, int port) {
        return task.resources().ranges(Resources.PORTS).ranges().stream()
                .anyMatch(range -> range.begin() <= port && port <= range.end());
    }

    private static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
