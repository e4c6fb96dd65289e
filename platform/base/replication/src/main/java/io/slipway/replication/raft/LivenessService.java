package io.slipway.replication.raft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * A gRPC service on the port of the log with which members notice that the process of another one has ended: a call
 * that stays open as long as the process runs, and costs nothing meanwhile. Thread-safe.
 */
final class LivenessService implements GrpcServices.Customizer {
    private static final String SERVICE = "slipway.replication.Presence";
    private static final MethodDescriptor<String, String> STAY = method("Stay", MethodType.SERVER_STREAMING);
    private static final MethodDescriptor<String, String> MISSES = method("Misses", MethodType.UNARY);

    private final Predicate<String> considersDead;

    /** @param considersDead whether this member has noticed that the process of the member with this id has ended */
    LivenessService(Predicate<String> considersDead) {
        this.considersDead = considersDead;
    }

    private static MethodDescriptor<String, String> method(String name, MethodType type) {
        return MethodDescriptor.<String, String>newBuilder()
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .setRequestMarshaller(new Text())
                .setResponseMarshaller(new Text())
                .build();
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return types.contains(GrpcServices.Type.SERVER) ? builder.addService(service()) : builder;
    }

    private ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(STAY, ServerCalls.asyncServerStreamingCall((asker, answer) -> {
                    // never completed: the call ends with the process, or the caller cancels it
                }))
                .addMethod(MISSES, ServerCalls.asyncUnaryCall((member, answer) -> {
                    answer.onNext(Boolean.toString(considersDead.test(member)));
                    answer.onCompleted();
                }))
                .build();
    }

    /** A client for one member. Thread-safe. */
    static final class Client implements AutoCloseable {
        private final ManagedChannel channel;

        Client(RaftLogConfig.Member member, Optional<LogTls> tls) {
            channel = IdentityService.channel(member, tls);
        }

        /**
         * Runs {@code ended} once, when the member's process or the connection to it has ended; immediately if there is
         * no connection.
         */
        void stay(String asker, Runnable ended) {
            ClientCalls.asyncServerStreamingCall(
                    channel.newCall(STAY, CallOptions.DEFAULT), asker, new StreamObserver<String>() {
                        @Override
                        public void onNext(String value) {
                            // there are no messages
                        }

                        @Override
                        public void onError(Throwable failure) {
                            ended.run();
                        }

                        @Override
                        public void onCompleted() {
                            ended.run();
                        }
                    });
        }

        /**
         * Whether this member has also noticed that the process of {@code other} has ended; false if it does not
         * answer.
         */
        boolean considersDead(String other, long timeoutMs) {
            try {
                return Boolean.parseBoolean(ClientCalls.blockingUnaryCall(
                        channel,
                        MISSES,
                        CallOptions.DEFAULT.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS),
                        other));
            } catch (StatusRuntimeException e) {
                return false;
            }
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
