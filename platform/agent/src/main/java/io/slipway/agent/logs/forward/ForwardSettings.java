package io.slipway.agent.logs.forward;

import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Where an agent sends the output of its tasks.
 *
 * @param syslog with the scheme {@code tcp}, {@code tls} or {@code udp}
 * @param headers of the requests to {@code otlp}
 * @param authorities a PEM file; empty for those that Java trusts
 */
public record ForwardSettings(
        Optional<URI> syslog, Optional<URI> otlp, List<Map.Entry<String, String>> headers, Optional<Path> authorities) {
    /** Nowhere. */
    public static final ForwardSettings NONE =
            new ForwardSettings(Optional.empty(), Optional.empty(), List.of(), Optional.empty());

    /** Reads the file. */
    SSLContext trust() throws IOException {
        try {
            return authorities.isEmpty()
                    ? SSLContext.getDefault()
                    : TlsContexts.trusting(Pem.certificates(Files.readString(authorities.get())));
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("cannot read the certificates of log-forward-ca: " + e, e);
        }
    }
}
