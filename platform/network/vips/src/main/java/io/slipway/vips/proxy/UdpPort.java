package io.slipway.vips.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Passes on the datagrams of one virtual IP. A client stays with its backend while that serves. */
final class UdpPort implements Channels.Port {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Channels channels;
    private final Rotation rotation;
    private final DatagramChannel server;
    private final Map<SocketAddress, Flow> flows = new HashMap<>();

    UdpPort(Channels channels, Rotation rotation, InetSocketAddress address) throws IOException {
        this.channels = channels;
        this.rotation = rotation;
        this.server = DatagramChannel.open(StandardProtocolFamily.INET);
        try {
            channels.register(server.bind(address), SelectionKey.OP_READ, this);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    @Override
    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) server.getLocalAddress();
    }

    @Override
    public void ready(SelectionKey key) throws IOException {
        ByteBuffer datagram = channels.buffer();
        SocketAddress client = server.receive(datagram);
        if (client == null) {
            return;
        }
        try {
            Flow flow = flowOf(client);
            if (flow != null) {
                flow.usedNanos = channels.nanos();
                flow.backend.write(datagram.flip());
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(UdpPort.class).debug("a datagram of {} is lost", client, e);
            Optional.ofNullable(flows.get(client)).ifPresent(Flow::close);
        }
    }

    private @Nullable Flow flowOf(SocketAddress client) throws IOException {
        Flow known = flows.get(client);
        if (known != null && rotation.serves(known.target)) {
            return known;
        } else if (known != null) {
            known.close();
        }
        Rotation.Target target = channels.hasRoom() ? rotation.next(List.of()) : null;
        if (target == null) {
            return null;
        }
        Flow flow = new Flow(client, target, DatagramChannel.open(StandardProtocolFamily.INET));
        flows.put(client, flow);
        channels.count(1);
        target.opened();
        channels.register(flow.backend.connect(target.address()), SelectionKey.OP_READ, flow);
        return flow;
    }

    @Override
    public void close() {
        List.copyOf(flows.values()).forEach(Flow::close);
        Channels.close(server);
    }

    private final class Flow implements Channels.Handler {
        private final SocketAddress client;
        private final Rotation.Target target;
        private final DatagramChannel backend;
        private long usedNanos;

        Flow(SocketAddress client, Rotation.Target target, DatagramChannel backend) {
            this.client = client;
            this.target = target;
            this.backend = backend;
        }

        @Override
        public void ready(SelectionKey key) throws IOException {
            ByteBuffer datagram = channels.buffer();
            if (backend.receive(datagram) != null) {
                usedNanos = channels.nanos();
                server.send(datagram.flip(), client);
            }
        }

        @Override
        public void tick(long nanos) {
            if (nanos - usedNanos > IDLE_NANOS) {
                close();
            }
        }

        @Override
        public void close() {
            if (flows.remove(client, this)) {
                channels.count(-1);
                target.closed();
                Channels.close(backend);
            }
        }
    }
}
