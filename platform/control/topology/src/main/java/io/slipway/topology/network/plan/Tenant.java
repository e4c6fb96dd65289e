package io.slipway.topology.network.plan;

import io.slipway.marathonapi.FixedName;
import io.slipway.marathonapi.VipLabel;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.topology.discovery.ScrapeTargets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the network needs to know of a task.
 *
 * @param path that of its app, pod or job; the root if its id names none
 * @param uid that of its confinement; 0 without one
 * @param network its name in the engine
 */
public record Tenant(String path, int uid, boolean image, String network, List<Port> ports) {
    private static final String PUBLIC_LABEL = "SLIPWAY_PUBLIC";
    private static final String PUBLIC_ROLE = "slave_public";

    /**
     * A port of a task.
     *
     * @param host 0 if only its container has it
     * @param inside where its program listens
     * @param names its name, and the ports of its virtual IPs
     * @param routed whether a label gives it to a load balancer
     * @param scraped whether it has metrics
     */
    public record Port(int host, int inside, Set<String> names, boolean routed, boolean scraped, boolean published) {
        /** Returns a port that no definition names; 0 stands for all of those. */
        public static Port undeclared(int number) {
            return new Port(0, number, Set.of(), false, false, false);
        }

        /** Returns whether a word is its name or one of its numbers. */
        public boolean isCalled(String word) {
            return names.contains(word)
                    || (inside > 0 && word.equals(String.valueOf(inside)))
                    || (host > 0 && word.equals(String.valueOf(host)));
        }
    }

    /** Reads a task. */
    public static Tenant of(TaskInfo task) {
        ContainerInfo container = task.container();
        return new Tenant(
                TaskOwner.pathOf(task.taskId().value()),
                Confinement.of(task).map(Confinement::uid).orElse(0),
                container != null && container.image() != null,
                container == null ? "host" : networkOf(container),
                portsOf(task));
    }

    /** Returns the ports among these resources that are not for public agents. */
    public static Value.Ranges privatePorts(Resources resources) {
        return resources.filter(one -> !one.role().equals(PUBLIC_ROLE)).ranges(Resources.PORTS);
    }

    /** Returns whether it may be on the host's network. An engine also takes the start of a network's id. */
    public boolean isOnHost() {
        return network.matches("host|[0-9a-f]+");
    }

    /** Returns whether it is at or below a path. */
    public boolean isWithin(String group) {
        return path.equals(group) || path.startsWith(group + "/");
    }

    private static String networkOf(ContainerInfo container) {
        ContainerInfo.Network network = container.network();
        String name = network == null
                ? "host"
                : network.mode() == ContainerInfo.Network.Mode.USER
                        ? Objects.requireNonNullElse(network.name(), "user")
                        : network.mode().name().toLowerCase(Locale.ROOT);
        return container.parameters().stream()
                .filter(one -> one.key().matches("net|network"))
                .map(ContainerInfo.Parameter::value)
                .reduce(name, (first, last) -> last);
    }

    /** Only its resources say which ports of the host it has: a framework can announce any. */
    private static List<Port> portsOf(TaskInfo task) {
        Set<Integer> owned = numbers(task.resources().ranges(Resources.PORTS));
        Set<Integer> closed = numbers(privatePorts(task.resources()));
        Set<Integer> scraped = ScrapeTargets.ports(task);
        DiscoveryInfo discovery = task.discovery();
        List<DiscoveryInfo.Port> announced = discovery == null ? List.of() : discovery.ports();
        boolean routed = task.labels().keySet().stream().anyMatch(label -> label.matches("HAPROXY_([0-9]+_)?GROUP"));
        List<Integer> order =
                announced.stream().map(DiscoveryInfo.Port::number).distinct().toList();
        // A port with two protocols has two entries, and only its name shows that they are one.
        long definedAtMost = announced.stream()
                .map(port -> port.number() + " " + (port.name().isEmpty() ? "/" + port.protocol() : port.name()))
                .distinct()
                .count();
        boolean repeats = order.size() < definedAtMost;
        Set<Port> ports = new LinkedHashSet<>();
        for (DiscoveryInfo.Port port : announced) {
            int host = owned.contains(port.number()) ? port.number() : 0;
            ports.add(new Port(
                    host,
                    inside(task, port.number()),
                    names(port),
                    routed && isRouted(task, order.indexOf(port.number()), repeats),
                    scraped.contains(host),
                    "true".equals(port.labels().get(PUBLIC_LABEL)) || (host > 0 && !closed.contains(host))));
        }
        owned.stream()
                .filter(host -> !order.contains(host))
                .forEach(host ->
                        ports.add(new Port(host, inside(task, host), Set.of(), false, false, !closed.contains(host))));
        return ports.stream()
                .filter(port -> port.inside() > 0 && Math.max(port.host(), port.inside()) <= Character.MAX_VALUE)
                .toList();
    }

    /** The index is not known in a pod of several containers, or if a number is there twice. Then all ports count. */
    private static boolean isRouted(TaskInfo task, int index, boolean repeats) {
        return (task.group() != null && task.group().tasks().size() > 1)
                || repeats
                || task.labels().containsKey("HAPROXY_GROUP")
                || task.labels().containsKey("HAPROXY_" + index + "_GROUP");
    }

    private static Set<String> names(DiscoveryInfo.Port port) {
        Stream<String> places = Stream.concat(
                VipLabel.in(port.labels()).stream(),
                FixedName.in(port.labels()).stream().map(FixedName::text));
        return Stream.concat(
                        Stream.of(port.name()),
                        places.map(place ->
                                place.substring(place.lastIndexOf(':') + 1).strip()))
                .collect(Collectors.toSet());
    }

    private static int inside(TaskInfo task, int number) {
        return Stream.ofNullable(task.container())
                .flatMap(container -> container.portMappings().stream())
                .filter(mapping -> mapping.hostPort() == number)
                .map(ContainerInfo.PortMapping::containerPort)
                .findFirst()
                .orElse(number);
    }

    private static Set<Integer> numbers(Value.Ranges ranges) {
        return ranges.ranges().stream()
                .flatMap(range -> IntStream.rangeClosed((int) range.begin(), (int) range.end())
                        .boxed())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
