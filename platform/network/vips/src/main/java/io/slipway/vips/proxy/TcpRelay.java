package io.slipway.vips.proxy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection of a client, and its connection to a backend. Each direction ends by itself. */
final class TcpRelay implements Channels.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(TcpRelay.class);
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int TRIES = 4;

    private final Channels channels;
    private final Rotation rotation;
    private final Side client;
    private final List<Rotation.Target> tried = new ArrayList<>(1);
    private @Nullable Side backend;
    private long begunNanos;
    private long number;
    private boolean connected;
    private boolean closed;

    private final class Side {
        private final SocketChannel channel;

        /** What it has not taken yet. Meanwhile the other side is not read. */
        private @Nullable ByteBuffer unsent;

        private boolean ended;

        Side(SocketChannel channel) {
            this.channel = channel;
        }

        void await(Side other) throws IOException {
            channels.register(
                    channel,
                    (ended || other.unsent != null ? 0 : SelectionKey.OP_READ)
                            | (unsent == null ? 0 : SelectionKey.OP_WRITE),
                    TcpRelay.this);
        }

        void send() throws IOException {
            ByteBuffer bytes = Objects.requireNonNull(unsent);
            channel.write(bytes);
            unsent = bytes.hasRemaining() ? bytes : null;
        }

        void passTo(Side other) throws IOException {
            ByteBuffer bytes = channels.buffer();
            if (channel.read(bytes) < 0) {
                ended = true;
                other.channel.shutdownOutput();
            } else if (other.channel.write(bytes.flip()) < bytes.limit()) {
                other.unsent = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
            }
        }
    }

    TcpRelay(Channels channels, Rotation rotation, SocketChannel client) {
        this.channels = channels;
        this.rotation = rotation;
        this.client = new Side(client);
    }

    void start() {
        channels.count(1);
        connect();
    }

    /** Nothing was read from the client yet, so another backend may be tried. */
    private void connect() {
        Channels.close(backend == null ? null : backend.channel);
        Rotation.Target target = tried.size() < TRIES ? rotation.next(tried) : null;
        if (target == null) {
            close();
            return;
        }
        tried.add(target);
        begunNanos = channels.nanos();
        try {
            Side side = new Side(SocketChannel.open(StandardProtocolFamily.INET));
            backend = side;
            channels.register(side.channel, SelectionKey.OP_CONNECT, this);
            if (side.channel.connect(target.address())) {
                finishConnect(side);
            }
        } catch (IOException e) {
            LOG.debug("cannot connect to {}", target.address(), e);
            connect();
        }
    }

    private void finishConnect(Side side) throws IOException {
        if (side.channel.finishConnect()) {
            for (Side each : List.of(client, side)) {
                each.channel
                        .setOption(StandardSocketOptions.TCP_NODELAY, true)
                        .setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            }
            client.await(side);
            side.await(client);
            connected = true;
            tried.get(tried.size() - 1).opened();
            number = tried.get(tried.size() - 1).last();
        }
    }

    @Override
    public void ready(SelectionKey key) throws IOException {
        Side server = Objects.requireNonNull(backend);
        if (connected) {
            boolean ofClient = key.channel().equals(client.channel);
            relay(key, ofClient ? client : server, ofClient ? server : client);
            return;
        }
        try {
            finishConnect(server);
        } catch (IOException e) {
            LOG.debug("a backend has refused a connection", e);
            connect();
        }
    }

    private void relay(SelectionKey key, Side side, Side other) throws IOException {
        if (key.isWritable() && side.unsent != null) {
            side.send();
        }
        if (key.isReadable() && other.unsent == null && !side.ended) {
            side.passTo(other);
        }
        if (side.ended && other.ended) {
            close();
        } else {
            side.await(other);
            other.await(side);
        }
    }

    @Override
    public void tick(long nanos) {
        if (!connected && !closed && nanos - begunNanos > CONNECT_NANOS) {
            connect();
        } else if (connected && tried.get(tried.size() - 1).hasEnded(number)) {
            close();
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        channels.count(-1);
        if (connected) {
            tried.get(tried.size() - 1).closed();
        }
        boolean whole = client.ended && backend != null && backend.ended;
        end(client, whole);
        if (backend != null) {
            end(backend, whole);
        }
    }

    /** After a failure with a reset, so that nobody takes a part of the data for all. */
    private static void end(Side side, boolean whole) {
        try {
            if (!whole) {
                side.channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
        } catch (IOException e) {
            LOG.debug("{} is closed already", side.channel, e);
        }
        Channels.close(side.channel);
    }
}
