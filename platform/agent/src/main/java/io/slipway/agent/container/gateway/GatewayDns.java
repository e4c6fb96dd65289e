package io.slipway.agent.container.gateway;

import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.ClusterDomains;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The gateway's name server. It passes queries on unchanged: those for the cluster's names to the cluster, and others
 * to the engine's server, so these resolve as in any container, also while the cluster is stopped.
 *
 * <p>Each group asks at an address of its own, where its short names precede all others. The client's address would not
 * do: it is unknown until the container runs, and all containers on the host's network share one.
 */
record GatewayDns(SocketAddress cluster, InetSocketAddress upstream, Supplier<GatewayPlan> plan, Wire.Work refresh) {
    private static final int HEADER = 12;
    private static final int FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;
    private static final int REFUSED = 5;
    private static final int ADDRESS_RECORD = 0x0001_0001; // the type A in the class IN
    private static final int UPSTREAM_MS = 5000;
    private static final int QUERIES_MAX = 256;

    /** Serves until the result is closed. */
    Closeable listen(InetSocketAddress address) throws IOException {
        Supplier<String> domain = () -> plan.get().groups().getOrDefault(address.getHostString(), "");
        DatagramSocket datagrams = new DatagramSocket(address);
        ServerSocketChannel streams = ServerSocketChannel.open();
        Closeable both = () -> {
            datagrams.close();
            streams.close();
        };
        try {
            streams.bind(address);
        } catch (IOException e) {
            both.close();
            throw e;
        }
        Wire.accept(streams, client -> {
            while (true) {
                client.send(respond(client.receive(), client.channel().socket().getInetAddress(), domain.get(), true));
            }
        });
        serve(datagrams, domain);
        return both;
    }

    private void serve(DatagramSocket server, Supplier<String> domain) {
        Semaphore room = new Semaphore(QUERIES_MAX);
        Wire.start(server, () -> {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
                server.receive(packet);
                room.acquireUninterruptibly();
                Wire.start(room::release, () -> {
                    packet.setData(respond(Wire.content(packet), packet.getAddress(), domain.get(), false));
                    server.send(packet);
                });
            }
        });
    }

    private byte[] respond(byte[] query, InetAddress client, String domain, boolean tcp) throws IOException {
        String name = name(query);
        boolean ofCluster = ClusterDomains.contain(name) || name.equals("ready.spartan");
        String ofGroup = plan.get().names().get(new ShortName(name, domain));
        // The plan lacks the short names of apps on the host's network.
        if (!ofCluster && ofGroup == null && (domain.isEmpty() || name.contains("."))) {
            return askUpstream(query, tcp);
        }
        Optional<byte[]> response = askCluster(query, client.getHostAddress() + " " + tcp + " " + domain);
        if (ofCluster) { // after any other error, a client would not search its further domains
            return response.isPresent() ? response.get() : fromPlan(query, addressOf(name), NO_SUCH_NAME);
        } else if (response.isEmpty() && ofGroup != null) {
            return fromPlan(query, ofGroup, FAILURE);
        }
        return response.isEmpty() || (response.get()[3] & 0xf) == REFUSED ? askUpstream(query, tcp) : response.get();
    }

    private Optional<byte[]> askCluster(byte[] query, String client) {
        try (Wire wire = Wire.to(cluster)) {
            wire.send(Wire.RESOLVE + " " + client);
            wire.send(query);
            byte[] response = wire.receive();
            refresh.run(); // the client connects next
            return response.length < HEADER ? Optional.empty() : Optional.of(response);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private String addressOf(String fullName) {
        return plan.get().names().entrySet().stream()
                .filter(one -> one.getKey().full().equals(fullName))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /** The response while the cluster is stopped: the address, or the error if that is empty (RFC 1035, 4.1). */
    private static byte[] fromPlan(byte[] query, String address, int error) throws IOException {
        int end = HEADER + name(query).length() + 2 + Integer.BYTES;
        if (end > query.length) {
            throw new IOException("the query ends within its question");
        }
        boolean answers = !address.isEmpty() && ByteBuffer.wrap(query).getInt(end - Integer.BYTES) == ADDRESS_RECORD;
        ByteBuffer response = ByteBuffer.allocate(end + (answers ? 16 : 0)).put(query, 0, 2);
        response.put((byte) (query[2] | 0x80)); // a response
        response.put((byte) (0x80 | (address.isEmpty() ? error : 0))); // with recursion available
        response.putShort((short) 1)
                .putShort((short) (answers ? 1 : 0))
                .putInt(0)
                .put(query, HEADER, end - HEADER);
        if (answers) {
            response.putShort((short) (0xc000 | HEADER)).putInt(ADDRESS_RECORD).putInt(1); // the same name, for 1 s
            response.putShort((short) Integer.BYTES)
                    .putInt((int) Cidr.of(address).first());
        }
        return response.array();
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
