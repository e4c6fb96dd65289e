package io.slipway.dns.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves DNS over UDP and TCP at one address: one thread for all datagrams, and one for each connection. Thread-safe.
 */
public final class DnsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);

    /** That of Mesos-DNS in DC/OS. */
    private static final int SECOND_PORT = 61_053;

    private static final int CONNECTIONS_MAX = 64;
    private static final int IDLE_MS = 10_000;
    private static final int QUERY_BYTES_MAX = 4096;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long ACCEPT_PAUSE_NANOS = 100_000_000;

    private final DatagramChannel udp;
    private final ServerSocketChannel tcp;
    private final InetSocketAddress address;
    private final Supplier<Responder> responders;
    private final Deque<SocketChannel> connections = new ConcurrentLinkedDeque<>();
    private @Nullable Responder responder;

    private DnsServer(DatagramChannel udp, ServerSocketChannel tcp, DnsConfig config, Zones zones, Clock clock)
            throws IOException {
        InetSocketAddress bound = (InetSocketAddress) udp.getLocalAddress();
        this.udp = udp;
        this.tcp = tcp;
        this.address = bound;
        this.responders = () -> new Responder(config, zones, ResolvConf.FILES, bound, clock);
    }

    /**
     * Starts at the first of the addresses that this machine has. If the port is in use or not permitted, it takes
     * {@value #SECOND_PORT}, or else any.
     */
    public static DnsServer start(DnsConfig config, Names names, VipNames vips, Clock clock) throws IOException {
        Zones zones = new Zones(names, vips, clock);
        IOException first = null;
        // A port that is free for TCP may be in use for UDP.
        List<Integer> ports = config.port() == 0 ? List.of(0, 0, 0) : List.of(config.port(), SECOND_PORT, 0, 0, 0);
        for (String host : config.addresses()) {
            for (int port : ports) {
                try {
                    DnsServer server =
                            bind(new InetSocketAddress(InetAddress.getByName(host), port), config, zones, clock);
                    LOG.info(
                            "DNS at {}{}",
                            server.place(),
                            first == null
                                    ? ""
                                    : ", not at port " + config.port() + " of "
                                            + config.addresses().get(0) + ": " + first.getMessage());
                    Daemons.start("dns-udp", server::receive);
                    Daemons.start("dns-tcp", server::accept);
                    return server;
                } catch (IOException e) {
                    first = first == null ? e : first;
                }
            }
        }
        throw Objects.requireNonNull(first);
    }

    private static DnsServer bind(InetSocketAddress wanted, DnsConfig config, Zones zones, Clock clock)
            throws IOException {
        ServerSocketChannel tcp = ServerSocketChannel.open();
        DatagramChannel udp = DatagramChannel.open();
        try {
            tcp.bind(wanted);
            udp.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES).bind(tcp.getLocalAddress());
            return new DnsServer(udp, tcp, config, zones, clock);
        } catch (IOException e) {
            closeQuietly(tcp);
            closeQuietly(udp);
            throw e;
        }
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return address;
    }

    /** The same for people. */
    public String place() {
        return address.getAddress().getHostAddress() + " port " + address.getPort();
    }

    /**
     * What a process on this machine gets for a name: the {@code status}, and the {@code answers}.
     *
     * @throws IllegalArgumentException for an invalid name or type; the message is for users
     */
    public CompletableFuture<JsonNode> resolve(String name, String type) {
        return LocalQuery.ask(responder(), name, type);
    }

    /**
     * Responds to a query that this process has received for a client in another network.
     *
     * @param group the client's short names; other names outside the cluster are refused
     * @param replacement the address that the client gets for one of the cluster
     */
    public CompletableFuture<byte[]> relay(byte[] query, boolean tcp, Names group, UnaryOperator<String> replacement) {
        return responder().relay(query, tcp, group, replacement);
    }

    /** Created by the first query, so that a node starts without loading the library. */
    private synchronized Responder responder() {
        if (responder == null) {
            responder = responders.get();
        }
        return responder;
    }

    private void receive() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(QUERY_BYTES_MAX);
        while (udp.isOpen()) {
            try {
                InetSocketAddress client = (InetSocketAddress) udp.receive(buffer.clear());
                byte[] query = new byte[buffer.flip().remaining()];
                buffer.get(query);
                CompletableFuture<?> unused = responder()
                        .respond(query, client.getAddress(), false)
                        .thenAccept(response -> send(response, client));
            } catch (IOException | RuntimeException e) {
                LOG.debug("cannot receive a query", e);
            }
        }
    }

    private void send(byte[] response, InetSocketAddress client) {
        try {
            if (response.length > 0) {
                udp.send(ByteBuffer.wrap(response), client);
            }
        } catch (IOException e) {
            LOG.debug("cannot send a response to {}", client, e);
        }
    }

    /** The oldest connection gives way, so that idle ones cannot lock others out. */
    private void accept() {
        while (tcp.isOpen()) {
            try {
                SocketChannel connection = tcp.accept();
                connections.add(connection);
                SocketChannel oldest = connections.size() > CONNECTIONS_MAX ? connections.poll() : null;
                if (oldest != null) {
                    closeQuietly(oldest);
                }
                Daemons.start("dns-connection", () -> serve(connection));
            } catch (IOException e) {
                LOG.debug("cannot accept a connection", e);
                Pause.unlessInterrupted(Duration.ofNanos(ACCEPT_PAUSE_NANOS));
            }
        }
    }

    private void serve(SocketChannel connection) {
        try (Socket socket = connection.socket()) {
            socket.setSoTimeout(IDLE_MS);
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            byte[] response;
            do {
                byte[] query = new byte[in.readUnsignedShort()];
                in.readFully(query);
                response = responder()
                        .respond(query, socket.getInetAddress(), true)
                        .join();
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(Short.BYTES + response.length)
                                .putShort((short) response.length)
                                .put(response)
                                .array());
            } while (response.length > 0);
        } catch (IOException | RuntimeException e) {
            LOG.trace("a connection has ended", e);
        } finally {
            connections.remove(connection);
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("cannot close a socket", e);
        }
    }

    @Override
    public void close() {
        closeQuietly(udp);
        closeQuietly(tcp);
        connections.forEach(DnsServer::closeQuietly);
    }
}
