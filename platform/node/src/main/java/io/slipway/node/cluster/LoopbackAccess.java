package io.slipway.node.cluster;

import io.slipway.agent.container.gateway.ClusterAccess;
import io.slipway.agent.container.gateway.Destination;
import io.slipway.agent.container.gateway.Forward;
import io.slipway.agent.container.gateway.ShortName;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Names;
import io.slipway.topology.NodeNetwork;
import io.slipway.topology.names.GroupLookup;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the containers of {@code slipway up} reach: its names, virtual IPs, tasks and front door. */
record LoopbackAccess(NodeNetwork network, Supplier<Zone> zones, List<Integer> extraPorts) implements ClusterAccess {
    @Override
    public byte[] respond(byte[] query, boolean tcp, String domain, UnaryOperator<String> replacement) {
        Names group = domain.isEmpty()
                ? Names.NONE
                : network.groups().in(domain.substring(0, domain.length() - Vip.ZONE.length() - 1));
        return network.dns()
                .server()
                .map(server -> server.relay(query, tcp, group, replacement).join())
                .orElse(new byte[0]);
    }

    @Override
    public Set<Destination> destinations() {
        Set<Destination> all = new HashSet<>();
        vips().forEach(vip -> all.add(destination(vip)));
        Zone zone = zones.get();
        for (Entry.Master master : zone.masters()) {
            add(all, zone.addresses(master.host()), master.port(), false);
            extraPorts.forEach(port -> add(all, zone.addresses(master.host()), port, false));
        }
        for (Entry.Task task : zone.tasks()) {
            List<String> addresses = zone.addresses(task);
            task.hostPorts().forEach(port -> add(all, addresses, port, false));
            Objects.requireNonNullElse(task.announced(), List.<Entry.Port>of())
                    .forEach(port ->
                            add(all, addresses, port.number(), port.protocol().equals("udp")));
        }
        return all;
    }

    private static void add(Set<Destination> all, List<String> addresses, int port, boolean udp) {
        if (port > 0 && port <= Character.MAX_VALUE) {
            addresses.forEach(address -> all.add(new Destination(address, port, udp)));
        }
    }

    @Override
    public Optional<InetSocketAddress> target(Destination destination) {
        return vips().filter(vip -> destination(vip).equals(destination))
                .findFirst()
                .map(network.vips()::entrance)
                .orElseGet(() -> Optional.of(destination)
                        .filter(destinations()::contains)
                        .map(Destination::socket));
    }

    @Override
    public Map<ShortName, String> names() {
        Map<ShortName, String> names = new HashMap<>();
        named().forEach(vip -> GroupLookup.preferredName(vip)
                .ifPresent(name ->
                        names.put(new ShortName(name, GroupLookup.domain(vip) + "." + Vip.ZONE), vip.address())));
        return names;
    }

    @Override
    public Map<Forward, Integer> forwards() {
        Map<Forward, Integer> weights = new HashMap<>();
        Predicate<Backend> onHost = onHost();
        named().forEach(vip -> vip.backends().stream()
                .filter(onHost.negate())
                .forEach(backend -> weights.merge(
                        forward(vip, backend), vip.serving().contains(backend) ? backend.weight() : 0, Math::max)));
        return weights;
    }

    /** The gateway's numbers, by virtual IP and backend. */
    List<Usage> usage(Map<Forward, Forward.Count> counts) {
        return named().flatMap(vip -> vip.backends().stream()
                        .flatMap(backend -> Stream.ofNullable(counts.get(forward(vip, backend)))
                                .map(count -> new Usage(vip.key(), backend.place(), count.open(), count.total()))))
                .toList();
    }

    private static Forward forward(Vip vip, Backend backend) {
        return new Forward(destination(vip), backend.ip(), backend.port());
    }

    private Stream<Vip> named() {
        return network.vips().applied().stream()
                .flatMap(table -> table.vips().values().stream())
                .filter(vip -> !vip.name().isEmpty());
    }

    private Predicate<Backend> onHost() {
        Zone zone = zones.get();
        Set<String> agents = zone.agents().stream()
                .flatMap(agent -> zone.addresses(agent.host()).stream())
                .collect(Collectors.toSet());
        return backend -> backend.ip().startsWith("127.") || agents.contains(backend.ip());
    }

    /** Those that need the proxy of this process. */
    private Stream<Vip> vips() {
        Predicate<Backend> onHost = onHost();
        return named().filter(vip -> vip.serving().stream().anyMatch(onHost));
    }

    private static Destination destination(Vip vip) {
        return new Destination(vip.address(), vip.port(), vip.isUdp());
    }
}
