package io.slipway.replication.raft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;

/**
 * A gRPC service on the port of the log, beside Ratis' own, for members that do not take part yet. It returns the
 * identity of a member, and notifies a member that it is about to be added. Thread-safe.
 */
final class IdentityService implements GrpcServices.Customizer {
    private static final String SERVICE = "slipway.replication.Introductions";
    private static final MethodDescriptor<MemberIdentity, MemberIdentity> WHO = method("Who");
    private static final MethodDescriptor<MemberIdentity, MemberIdentity> ADMIT = method("Admit");

    private final Supplier<MemberIdentity> own;
    private final Supplier<MemberIdentity> admitted;

    /**
     * Sets the answers of this member.
     *
     * @param own returns its identity
     * @param admitted makes a waiting member take part from now on, and returns its identity
     */
    IdentityService(Supplier<MemberIdentity> own, Supplier<MemberIdentity> admitted) {
        this.own = own;
        this.admitted = admitted;
    }

    private static MethodDescriptor<MemberIdentity, MemberIdentity> method(String name) {
        return MethodDescriptor.<MemberIdentity, MemberIdentity>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .setRequestMarshaller(new Bytes())
                .setResponseMarshaller(new Bytes())
                .build();
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return types.contains(GrpcServices.Type.SERVER) ? builder.addService(service()) : builder;
    }

    private ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(WHO, ServerCalls.asyncUnaryCall((asker, answer) -> {
                    answer.onNext(own.get());
                    answer.onCompleted();
                }))
                .addMethod(ADMIT, ServerCalls.asyncUnaryCall((asker, answer) -> {
                    answer.onNext(own.get().cluster().equals(asker.cluster()) ? admitted.get() : own.get());
                    answer.onCompleted();
                }))
                .build();
    }

    /** A channel for calls to one member that do not use Ratis. */
    static ManagedChannel channel(RaftLogConfig.Member member, Optional<LogTls> tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(member.host(), member.port());
        return tls.map(spoken -> builder.sslContext(spoken.client()))
                .orElseGet(builder::usePlaintext)
                .build();
    }

    /** A client for one member. Thread-safe. */
    static final class Client implements AutoCloseable {
        private final ManagedChannel channel;

        Client(RaftLogConfig.Member member, Optional<LogTls> tls) {
            channel = channel(member, tls);
        }

        /**
         * Requests the member's identity.
         *
         * @throws IOException if there is no answer; the message says why
         */
        MemberIdentity who(MemberIdentity asker, long timeoutMs) throws IOException {
            return call(WHO, asker, timeoutMs);
        }

        /**
         * Notifies the member that it is about to be added, and that it has not forgotten any vote. A waiting member
         * takes part from now on.
         *
         * @throws IOException as {@link #who}
         */
        MemberIdentity admit(MemberIdentity asker, long timeoutMs) throws IOException {
            return call(ADMIT, asker, timeoutMs);
        }

        private MemberIdentity call(
                MethodDescriptor<MemberIdentity, MemberIdentity> method, MemberIdentity asker, long timeoutMs)
                throws IOException {
            channel.resetConnectBackoff(); // the member may have started meanwhile
            try {
                return ClientCalls.blockingUnaryCall(
                        channel,
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS),
                        asker);
            } catch (StatusRuntimeException e) {
                throw new IOException(reason(e, timeoutMs), e);
            }
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }

    private static String reason(StatusRuntimeException failure, long timeoutMs) {
        return switch (failure.getStatus().getCode()) {
            case UNAVAILABLE -> unavailable(failure);
            case DEADLINE_EXCEEDED -> "no answer within " + timeoutMs + " ms";
            default -> "it answered " + failure.getStatus().getCode().name().toLowerCase(Locale.ROOT);
        };
    }

    /** Both members need TLS and must trust each other, or neither has TLS. */
    private static String unavailable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException || cause instanceof CertificateException) {
                return "no secure connection: " + cause.getMessage();
            }
        }
        return "nothing listens there with the same protocol";
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<MemberIdentity> {
        @Override
        public InputStream stream(MemberIdentity value) {
            return new ByteArrayInputStream(value.encode());
        }

        @Override
        public MemberIdentity parse(InputStream stream) {
            try {
                return MemberIdentity.decode(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
