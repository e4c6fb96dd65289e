package io.slipway.replication.raft;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * Mutual TLS on the port of the log: each member presents its certificate, as client and as server, and refuses peers
 * without a trusted one. Both managers are called for each connection, so certificates can change while the log runs.
 *
 * @param keys this member's certificate
 * @param trust accepts certificates of masters only
 */
public record LogTls(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** When the present certificate of this member expires. */
    public Optional<Instant> certificateEnd() {
        return Stream.of("EC", "RSA")
                .map(kind -> keys.chooseServerAlias(kind, null, null))
                .filter(Objects::nonNull)
                .findFirst()
                .map(alias -> keys.getCertificateChain(alias)[0].getNotAfter().toInstant());
    }

    /**
     * The settings for Ratis. They use the JDK's TLS, because Netty's native one does not support managers that change.
     */
    GrpcTlsConfig ratis() {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(keys)
                .setTrustManager(trust)
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols(PROTOCOLS)
                .build();
    }

    /** The settings for connections that do not use Ratis. */
    SslContext client() {
        try {
            return GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                    .keyManager(keys)
                    .trustManager(trust)
                    .protocols(PROTOCOLS)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("TLS is missing in this Java", e);
        }
    }

    @Override
    public String toString() {
        return "mutual TLS";
    }
}
