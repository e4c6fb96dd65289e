package io.slipway.agent.container.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Serves the requests of a gateway, in the cluster's process. Thread-safe. */
public final class GatewayServer implements Closeable {
    private static final int FLOW_IDLE_MS = 30_000;
    private static final int BACKLOG = 1024;

    private final ClusterAccess cluster;
    private final ServerSocketChannel server;
    private final StandIns standIns;
    private final Subnet subnet;
    private volatile boolean contact;

    /**
     * Starts it.
     *
     * @param server bound; closed with this
     * @param addresses the file that keeps the gateway's addresses
     */
    public GatewayServer(ClusterAccess cluster, ServerSocketChannel server, Subnet subnet, Path addresses)
            throws IOException {
        this.cluster = cluster;
        this.server = server;
        this.standIns = new StandIns(subnet.standIns(), addresses);
        this.subnet = subnet;
        Wire.accept(server, this::serve);
    }

    /** A free port on loopback, for a gateway in a virtual machine. */
    public static ServerSocketChannel atLoopback() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
    }

    /** A socket in the file system. It is bound through a link, because its path may only have about 100 bytes. */
    public static ServerSocketChannel at(Path folder, String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
        Path near = Files.createTempDirectory(Path.of("/tmp"), "slipway");
        Path link = Files.createSymbolicLink(near.resolve("to"), folder);
        try {
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                    .bind(UnixDomainSocketAddress.of(link.resolve(name)), BACKLOG);
        } finally {
            Files.delete(link);
            Files.delete(near);
        }
    }

    /** Whether a gateway has connected, which it does once it serves. */
    public boolean hasContact() {
        return contact;
    }

    private void serve(Wire gateway) throws IOException {
        String[] request = gateway.receiveText().split(" ", -1);
        switch (request[0]) {
            case Wire.LIST -> list(gateway);
            case Wire.RESOLVE ->
                gateway.send(cluster.respond(
                        gateway.receive(), Boolean.parseBoolean(request[2]), address -> seenBy(request[1], address)));
            case Wire.CONNECT -> connect(gateway, Destination.parse(request[1]));
            default -> throw new IOException("unknown request " + request[0]);
        }
    }

    /** The gateway repeats its request on this connection. */
    private void list(Wire gateway) throws IOException {
        contact = true;
        do {
            for (Destination destination : cluster.destinations()) {
                Optional<String> standIn = standIns.of(destination.address());
                if (standIn.isPresent()) {
                    gateway.send(destination.at(standIn.get()).toString());
                }
            }
            gateway.send("");
        } while (gateway.receiveText().equals(Wire.LIST) && server.isOpen());
    }

    /** A container on this machine's network needs no gateway to reach loopback, and so reaches all its ports. */
    private String seenBy(String client, String address) {
        boolean loopback = address.startsWith("127.") || address.equals("0.0.0.0");
        return address.contains(":") || (loopback && client.equals(subnet.engine()) && subnet.isOnThisMachine())
                ? address
                : standIns.assign(
                        address,
                        () -> cluster.destinations().stream()
                                .map(Destination::address)
                                .collect(Collectors.toSet()));
    }

    private void connect(Wire gateway, Destination wanted) throws IOException {
        InetSocketAddress target = standIns.original(wanted.address())
                .map(wanted::at)
                .flatMap(cluster::target)
                .orElseThrow(() -> new IOException(wanted + " does not serve"));
        if (wanted.udp()) {
            passDatagrams(gateway, target);
            return;
        }
        try (Wire task = Wire.to(target)) {
            gateway.join(task);
        }
    }

    private static void passDatagrams(Wire gateway, InetSocketAddress target) throws IOException {
        try (DatagramSocket task = new DatagramSocket()) {
            task.connect(target);
            task.setSoTimeout(FLOW_IDLE_MS);
            AtomicBoolean sent = new AtomicBoolean();
            Wire.start(task, () -> {
                while (true) {
                    byte[] datagram = gateway.receive();
                    sent.set(true);
                    task.send(new DatagramPacket(datagram, datagram.length));
                }
            });
            DatagramPacket packet = new DatagramPacket(new byte[Wire.MESSAGE_MAX], Wire.MESSAGE_MAX);
            for (boolean active = true; active; ) {
                try {
                    task.receive(packet);
                    gateway.send(Wire.content(packet));
                } catch (SocketTimeoutException e) {
                    active = sent.getAndSet(false);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
