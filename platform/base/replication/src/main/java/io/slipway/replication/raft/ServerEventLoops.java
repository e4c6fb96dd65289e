package io.slipway.replication.raft;

import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.util.NettyUtils;
import org.jspecify.annotations.Nullable;

/**
 * The event loops of a member's gRPC server. They are our own, so that we can close the server's connections.
 *
 * <p>gRPC's shutdown misses a connection that it has registered but not yet given its handlers, and then waits for that
 * connection forever. Loading the handlers' classes keeps the first connection of a process in this state for long.
 */
final class ServerEventLoops implements GrpcServices.Customizer, AutoCloseable {
    private static final int WORKERS = 2;

    private volatile @Nullable EventLoopGroup acceptor;
    private volatile @Nullable EventLoopGroup workers;

    /** Not called for a member without a port. */
    @Override
    public NettyServerBuilder customize(NettyServerBuilder server, EnumSet<GrpcServices.Type> types) {
        EventLoopGroup accepting = NettyUtils.newEventLoopGroup("log-acceptor", 1, Epoll.isAvailable());
        acceptor = accepting;
        workers = NettyUtils.newEventLoopGroup("log-connections", WORKERS, Epoll.isAvailable());
        return server.channelType(NettyUtils.getServerChannelClass(accepting))
                .bossEventLoopGroup(accepting)
                .workerEventLoopGroup(workers);
    }

    /** Closes every connection. The acceptor stays, because gRPC completes its shutdown there. */
    void closeConnections() {
        stop(workers);
    }

    @Override
    public void close() {
        stop(workers);
        stop(acceptor);
    }

    private static void stop(@Nullable EventLoopGroup group) {
        if (group != null) {
            var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }
}
