package io.slipway.node.cluster;

import io.slipway.agent.container.gateway.ClusterAccess;
import io.slipway.agent.container.gateway.Destination;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.topology.NodeNetwork;
import io.slipway.vips.table.Vip;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What the containers of {@code slipway up} reach: its names, virtual IPs, tasks and front door. */
record LoopbackAccess(NodeNetwork network, Supplier<Zone> zones, List<Integer> extraPorts) implements ClusterAccess {
    @Override
    public byte[] respond(byte[] query, boolean tcp, UnaryOperator<String> replacement) {
        return network.dns()
                .server()
                .map(server -> server.relay(query, tcp, replacement).join())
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

    private Stream<Vip> vips() {
        return network.vips().applied().stream()
                .flatMap(table -> table.vips().values().stream())
                .filter(vip -> !vip.name().isEmpty() && !vip.serving().isEmpty());
    }

    private static Destination destination(Vip vip) {
        return new Destination(vip.address(), vip.port(), vip.isUdp());
    }
}
