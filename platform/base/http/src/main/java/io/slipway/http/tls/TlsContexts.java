package io.slipway.http.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates contexts for TLS 1.2 and 1.3. */
public final class TlsContexts {
    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** Limits how long a session can be resumed, because this does not check the certificate again. */
    private static final int SESSION_S = 3600;

    private TlsContexts() {}

    /** The supported protocols. */
    public static List<String> protocols() {
        return PROTOCOLS;
    }

    /** The parameters of client connections. */
    public static SSLParameters parameters() {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(PROTOCOLS.toArray(String[]::new));
        return parameters;
    }

    /**
     * For clients without a certificate, such as a user's.
     *
     * @param authorities the trusted authorities: those in a cluster's {@code ca.pem}
     */
    public static SSLContext trusting(List<X509Certificate> authorities) {
        return context(null, NodeTrustManager.pkix(authorities));
    }

    /** Trusts every server: only use it for data that is verified otherwise, and never send secrets. */
    public static SSLContext unverified() {
        return context(null, new TrustAllServers());
    }

    static SSLContext context(@Nullable KeyManager keys, X509ExtendedTrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys == null ? null : new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            context.getServerSessionContext().setSessionTimeout(SESSION_S);
            context.getClientSessionContext().setSessionTimeout(SESSION_S);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is missing in this Java", e);
        }
    }
}
