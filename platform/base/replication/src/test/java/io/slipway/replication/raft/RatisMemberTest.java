package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

class RatisMemberTest {
    private final CountDownLatch accepted = new CountDownLatch(1);

    /** gRPC misses the connection in about one of five runs, depending on which of its threads comes first. */
    @RepeatedTest(value = 25, failureThreshold = 1)
    void closesAConnectionThatArrivesDuringTheShutdown(@TempDir Path temp) throws IOException, InterruptedException {
        RaftLogConfig.Member own = RaftCluster.newMember("1");
        RaftLogConfig config = RaftLogConfig.founding(temp, "test", "1", List.of(own));
        LogFolder folder = LogFolder.open(config);
        RatisStateMachine machine = new RatisStateMachine(
                new CommitPipeline(new LogErrors(temp), config.snapshotAfterBytes(), false),
                new MembershipWatcher(own),
                folder,
                folder.flushed(),
                folder.readSnapshot().base(),
                _ -> {});
        RatisMember member = RatisMember.create(
                config, folder, machine, (server, _) -> server.protocolNegotiator(new SlowNegotiator()), false);
        member.start();

        try (Socket peer = new Socket(own.host(), own.port())) {
            accepted.await();
            member.close();

            peer.setSoTimeout(10_000);
            peer.getInputStream().readAllBytes();
            assertThat(peer.getInputStream().read()).isEqualTo(-1);
        } finally {
            folder.close();
        }
    }

    /** Gives a connection its handlers only when the server has begun to wait for the end of its connections. */
    private final class SlowNegotiator implements ProtocolNegotiator {
        private final ProtocolNegotiator plain = InternalProtocolNegotiators.serverPlaintext();

        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler handler) {
            accepted.countDown();
            Await.until(
                    "the shutdown",
                    () -> Thread.getAllStackTraces().values().stream()
                            .flatMap(Stream::of)
                            .anyMatch(frame -> frame.getClassName().endsWith("grpc.internal.ServerImpl")
                                    && frame.getMethodName().equals("awaitTermination")));
            return plain.newHandler(handler);
        }

        @Override
        public AsciiString scheme() {
            return plain.scheme();
        }

        @Override
        public void close() {
            plain.close();
        }
    }
}
