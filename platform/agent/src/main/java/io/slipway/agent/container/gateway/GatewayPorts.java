package io.slipway.agent.container.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The gateway's ports. It listens only where something serves, so that other clients are refused. Thread-safe. */
final class GatewayPorts implements Closeable {
    private static final int BACKLOG = 1024;
    private static final int FLOWS_MAX = 512;

    private final SocketAddress cluster;
    private final Map<Destination, Closeable> open = new HashMap<>();
    private @Nullable Wire lists;

    GatewayPorts(SocketAddress cluster) {
        this.cluster = cluster;
    }

    /** Opens and closes ports as the cluster says; closes all if it does not answer. Blocks. */
    synchronized void refresh() throws IOException {
        try {
            keep(wanted());
        } catch (IOException e) {
            close();
        }
    }

    private Set<Destination> wanted() throws IOException {
        Wire wire = lists == null ? Wire.to(cluster) : lists;
        lists = wire;
        wire.send(Wire.LIST);
        Set<Destination> wanted = new HashSet<>();
        for (String next = wire.receiveText(); !next.isEmpty(); next = wire.receiveText()) {
            wanted.add(Destination.parse(next));
        }
        return wanted;
    }

    private void keep(Set<Destination> wanted) throws IOException {
        for (Map.Entry<Destination, Closeable> port : open.entrySet()) {
            if (!wanted.contains(port.getKey())) {
                port.getValue().close();
            }
        }
        open.keySet().retainAll(wanted);
        wanted.forEach(destination -> open.computeIfAbsent(destination, this::listen));
    }

    /** Null if it has to be tried again, as for a port that is still being closed. */
    private @Nullable Closeable listen(Destination destination) {
        try {
            return destination.udp() ? udp(destination) : tcp(destination);
        } catch (IOException e) {
            return null;
        }
    }

    private Closeable tcp(Destination destination) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.bind(destination.socket(), BACKLOG);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        Wire.accept(server, client -> {
            try (Wire onward = connect(destination)) {
                client.join(onward);
            }
        });
        return server;
    }

    private Wire connect(Destination destination) throws IOException {
        Wire wire = Wire.to(cluster);
        wire.send(Wire.CONNECT + " " + destination);
        return wire;
    }

    private Closeable udp(Destination destination) throws IOException {
        DatagramSocket server = new DatagramSocket(destination.socket());
        Wire.start(server, () -> {
            Map<SocketAddress, Wire> flows = new LinkedHashMap<>(16, 0.75f, true);
            DatagramPacket packet = new DatagramPacket(new byte[Wire.MESSAGE_MAX], Wire.MESSAGE_MAX);
            while (true) {
                server.receive(packet);
                try {
                    flow(flows, server, packet.getSocketAddress(), destination).send(Wire.content(packet));
                } catch (IOException e) {
                    flows.remove(packet.getSocketAddress());
                }
            }
        });
        return server;
    }

    /** @param flows the longest unused first */
    private Wire flow(
            Map<SocketAddress, Wire> flows, DatagramSocket server, SocketAddress client, Destination destination)
            throws IOException {
        Wire known = flows.get(client);
        if (known != null && known.channel().isOpen()) {
            return known;
        }
        if (flows.size() >= FLOWS_MAX) {
            Objects.requireNonNull(flows.remove(flows.keySet().iterator().next()))
                    .close();
        }
        Wire flow = connect(destination);
        flows.put(client, flow);
        Wire.start(flow, () -> {
            while (true) {
                byte[] answer = flow.receive();
                server.send(new DatagramPacket(answer, answer.length, client));
            }
        });
        return flow;
    }

    @Override
    public synchronized void close() throws IOException {
        keep(Set.of());
        if (lists != null) {
            lists.close();
            lists = null;
        }
    }
}
