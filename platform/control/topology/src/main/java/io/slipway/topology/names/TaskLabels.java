package io.slipway.topology.names;

import io.slipway.dns.names.Entry;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VipLabel;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.ShortNames;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.vips.table.Backend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the labels of tasks that ask for virtual IPs. Pure. */
public final class TaskLabels {
    /** The name of the framework of apps. */
    public static final String MARATHON = "marathon";

    private static final Pattern OLD_NAME = Pattern.compile("vip_PORT([0-9]{1,2})");
    private static final Pattern OLD_VALUE = Pattern.compile("(tcp|udp)://(.*)");

    private TaskLabels() {}

    /**
     * Empty if the task does not run or has no such label.
     *
     * @param framework its name as in DNS
     * @param hostPorts the ports among its resources
     * @param healthy the last result of its health check; null without one
     */
    public static Optional<Entry.Backend> backend(
            TaskInfo task,
            TaskState state,
            String frameworkId,
            String framework,
            List<Integer> hostPorts,
            @Nullable Boolean healthy,
            String address) {
        List<Entry.Port> labels = labels(task, framework, hostPorts);
        labels.addAll(shortNames(task, framework));
        Optional<Entry.Container> container =
                Optional.of(address).filter(Cidr::isAddress).map(any -> container(task, framework, address, labels));
        if ((labels.isEmpty() && container.filter(one -> !one.names().isEmpty()).isEmpty())
                || (state != TaskState.TASK_RUNNING && state != TaskState.TASK_KILLING)) {
            return Optional.empty();
        }
        Optional<PathId> app = app(task, framework);
        return Optional.of(new Entry.Backend(
                frameworkId,
                task.taskId().value(),
                task.agentId().value(),
                framework,
                app.map(id -> VipLabel.owner(id, task.labels())).orElse("the framework " + framework),
                app.map(PathId::toString).orElse(""),
                state(task, state, healthy).name(),
                labels,
                container));
    }

    private static Entry.Container container(TaskInfo task, String framework, String address, List<Entry.Port> labels) {
        Map<String, Integer> ports = new HashMap<>();
        Stream.ofNullable(task.container())
                .flatMap(one -> one.portMappings().stream())
                .forEach(mapping -> labels.stream()
                        .filter(label -> label.number() == mapping.hostPort())
                        .forEach(label -> ports.put(label.name(), mapping.containerPort())));
        Stream.ofNullable(task.discovery())
                .flatMap(one -> one.ports().stream())
                .filter(port -> "container".equals(port.labels().get("network-scope")))
                .forEach(port -> values(task, framework, port).forEach(value -> ports.put(value, port.number())));
        return new Entry.Container(
                address,
                app(task, framework)
                        .map(id -> ShortNames.of(id.toString(), task.labels().get(ShortNames.LABEL)))
                        .orElse(List.of()),
                ports);
    }

    private static Stream<String> values(TaskInfo task, String framework, DiscoveryInfo.Port port) {
        return VipLabel.in(port.labels()).stream()
                .flatMap(value -> app(task, framework)
                        .map(id -> VipLabel.named(id, task.labels(), value))
                        .orElseGet(() -> Stream.of(value)));
    }

    private static Optional<PathId> app(TaskInfo task, String framework) {
        return InstanceId.ofTask(task.taskId())
                .filter(any -> framework.equals(MARATHON))
                .map(ref -> ref.instance().app());
    }

    /** A task of a pod has the mappings of the whole pod, and announces its own ports. */
    private static List<Entry.Port> shortNames(TaskInfo task, String framework) {
        ContainerInfo container = task.container();
        DiscoveryInfo discovery = task.discovery();
        if (container == null || discovery == null) {
            return List.of();
        }
        return container.portMappings().stream()
                .filter(mapping -> discovery.ports().stream().anyMatch(port -> port.number() == mapping.hostPort()))
                .flatMap(mapping -> app(task, framework).stream()
                        .flatMap(id -> VipLabel.shortNames(id, task.labels(), mapping.containerPort()))
                        .map(label -> new Entry.Port(mapping.hostPort(), label, mapping.protocol())))
                .toList();
    }

    private static Backend.State state(TaskInfo task, TaskState state, @Nullable Boolean healthy) {
        if (Boolean.FALSE.equals(healthy)) {
            return Backend.State.UNHEALTHY;
        } else if (healthy == null && task.healthCheck() != null) {
            return Backend.State.UNCHECKED;
        }
        return state == TaskState.TASK_KILLING ? Backend.State.STOPPING : Backend.State.READY;
    }

    private static List<Entry.Port> labels(TaskInfo task, String framework, List<Integer> hostPorts) {
        List<Entry.Port> found = new ArrayList<>();
        DiscoveryInfo discovery = task.discovery();
        for (DiscoveryInfo.Port port : discovery == null ? List.<DiscoveryInfo.Port>of() : discovery.ports()) {
            int number = "container".equals(port.labels().get("network-scope")) ? 0 : port.number();
            values(task, framework, port).forEach(value -> found.add(new Entry.Port(number, value, port.protocol())));
        }
        task.labels().forEach((key, value) -> {
            Matcher name = OLD_NAME.matcher(key);
            if (name.matches()) {
                int index = Integer.parseInt(name.group(1));
                int number = index < hostPorts.size() ? hostPorts.get(index) : 0;
                Matcher url = OLD_VALUE.matcher(value);
                found.add(
                        url.matches()
                                ? new Entry.Port(number, url.group(2), url.group(1))
                                : new Entry.Port(number, value, "tcp"));
            }
        });
        return found;
    }
}
