package io.slipway.http.jetty;

import io.slipway.http.Peer;
import io.slipway.http.tls.CertificateNames;
import io.slipway.http.tls.Revocation;
import io.slipway.http.tls.ServerTls;
import io.slipway.http.tls.TlsContexts;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/** Adds TLS to HTTP connections, and identifies the client. */
final class TlsConnections {
    private TlsConnections() {}

    /** Also accepts connections without TLS, so that the client gets a readable error. */
    static ConnectionFactory[] factories(ServerTls tls, HttpConnectionFactory http) {
        SslContextFactory.Server factory = new SslContextFactory.Server();
        factory.setSslContext(tls.context());
        factory.setIncludeProtocols(TlsContexts.protocols().toArray(String[]::new));
        factory.setEndpointIdentificationAlgorithm(null);
        factory.setRenegotiationAllowed(false);
        if (tls.clients() == ServerTls.Clients.CERTIFIED) {
            factory.setNeedClientAuth(true);
        } else {
            factory.setWantClientAuth(true);
        }
        SslConnectionFactory ssl = new SslConnectionFactory(factory, http.getProtocol());
        return new ConnectionFactory[] {new DetectorConnectionFactory(ssl), http};
    }

    /** Whether a request was sent over TLS. */
    static boolean isSecure(Request request) {
        return session(request) != null;
    }

    /** The node that sent the request, according to its certificate, which was checked in the handshake. */
    static Optional<Peer> peer(Request request) {
        return certificate(request).flatMap(CertificateNames::peer);
    }

    /** Why the client's certificate is revoked; empty if it is valid or there is none. */
    static Optional<String> refusal(Request request, Revocation revocation) {
        return certificate(request)
                .flatMap(shown -> CertificateNames.peer(shown).flatMap(peer -> revocation.refusal(peer, shown)));
    }

    private static Optional<X509Certificate> certificate(Request request) {
        EndPoint.SslSessionData session = session(request);
        if (session == null) {
            return Optional.empty();
        }
        try {
            Certificate[] chain = session.sslSession().getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate leaf ? Optional.of(leaf) : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty(); // the client has no certificate
        }
    }

    private static EndPoint.@Nullable SslSessionData session(Request request) {
        return request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
    }
}
