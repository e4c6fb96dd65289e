package io.slipway.agent.container.gateway;

import io.slipway.runtime.text.ClusterDomains;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;

/**
 * The gateway's name server. It passes queries on unchanged: those for the cluster's names to the cluster, and others
 * to the engine's server, so these resolve as in any container, also while the cluster is stopped.
 */
record GatewayDns(SocketAddress cluster, InetSocketAddress upstream, GatewayPorts ports) {
    private static final int HEADER = 12;
    private static final int NO_SUCH_NAME = 3;
    private static final int UPSTREAM_MS = 5000;
    private static final int QUERIES_MAX = 256;

    /** Serves until the process ends. */
    void listen(InetSocketAddress address) throws IOException {
        Wire.accept(ServerSocketChannel.open().bind(address), client -> {
            while (true) {
                client.send(respond(client.receive(), client.channel().socket().getInetAddress(), true));
            }
        });
        DatagramSocket server = new DatagramSocket(address);
        Semaphore room = new Semaphore(QUERIES_MAX);
        Wire.start(server, () -> {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
                server.receive(packet);
                room.acquireUninterruptibly();
                Wire.start(room::release, () -> {
                    packet.setData(respond(Wire.content(packet), packet.getAddress(), false));
                    server.send(packet);
                });
            }
        });
    }

    byte[] respond(byte[] query, InetAddress client, boolean tcp) throws IOException {
        String name = name(query);
        if (!ClusterDomains.contain(name) && !name.equals("ready.spartan")) {
            return askUpstream(query, tcp);
        }
        try (Wire wire = Wire.to(cluster)) {
            wire.send(Wire.RESOLVE + " " + client.getHostAddress() + " " + tcp);
            wire.send(query);
            byte[] response = wire.receive();
            ports.refresh(); // the client connects next
            return response;
        } catch (IOException e) { // after any other answer, a client would not search its further domains
            byte[] response = query.clone();
            response[2] |= (byte) 0x80; // a response
            response[3] = (byte) (0x80 | NO_SUCH_NAME); // with recursion available
            return response;
        }
    }

    /** That of the first question, as far as it can be read. */
    private static String name(byte[] query) {
        List<String> labels = new ArrayList<>();
        for (int at = HEADER;
                at < query.length && query[at] > 0 && at + query[at] < query.length;
                at += query[at] + 1) {
            labels.add(new String(query, at + 1, query[at], StandardCharsets.US_ASCII));
        }
        return String.join(".", labels).toLowerCase(Locale.ROOT);
    }

    private byte[] askUpstream(byte[] query, boolean tcp) throws IOException {
        if (tcp) {
            try (Wire wire = Wire.to(upstream)) {
                wire.send(query);
                return wire.receive();
            }
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(upstream);
            socket.setSoTimeout(UPSTREAM_MS);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket packet = new DatagramPacket(new byte[Wire.MESSAGE_MAX], Wire.MESSAGE_MAX);
            socket.receive(packet);
            return Wire.content(packet);
        }
    }
}
