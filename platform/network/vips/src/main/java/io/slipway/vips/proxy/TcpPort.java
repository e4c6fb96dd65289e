package io.slipway.vips.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.slf4j.LoggerFactory;

/** Accepts the connections of one virtual IP. They go on when it is closed. */
final class TcpPort implements Channels.Port {
    private static final int BACKLOG = 1024;

    private final Channels channels;
    private final Rotation rotation;
    private final ServerSocketChannel server;
    private final SelectionKey accepting;

    TcpPort(Channels channels, Rotation rotation, InetSocketAddress address) throws IOException {
        this.channels = channels;
        this.rotation = rotation;
        this.server = ServerSocketChannel.open(StandardProtocolFamily.INET);
        try {
            this.accepting = channels.register(server.bind(address, BACKLOG), SelectionKey.OP_ACCEPT, this);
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
    public void ready(SelectionKey key) {
        try {
            while (channels.hasRoom()) {
                SocketChannel client = server.accept();
                if (client == null) {
                    return;
                }
                new TcpRelay(channels, rotation, client).start();
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(TcpPort.class).warn("cannot accept a connection at {}: {}", server, e.toString());
        }
        accepting.interestOps(0); // clients wait until there is room
    }

    @Override
    public void tick(long nanos) {
        accepting.interestOps(SelectionKey.OP_ACCEPT);
    }

    @Override
    public void close() {
        Channels.close(server);
    }
}
