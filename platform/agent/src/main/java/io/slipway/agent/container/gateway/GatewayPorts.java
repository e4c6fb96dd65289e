package io.slipway.agent.container.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The gateway's ports. It listens only where something serves, so that other clients are refused. Thread-safe. */
final class GatewayPorts {
    private static final int BACKLOG = 1024;
    private static final int FLOWS_MAX = 512;

    private final SocketAddress cluster;
    private final Listeners<Destination> open = new Listeners<>(port -> port.udp() ? udp(port) : tcp(port));

    GatewayPorts(SocketAddress cluster) {
        this.cluster = cluster;
    }

    /** Opens these ports, and closes all others. */
    synchronized void keep(Set<Destination> wanted) throws IOException {
        open.keep(wanted);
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
}
