package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Reads the certificates of certificate authorities. */
public final class CaCertificates {
    private CaCertificates() {}

    /** Trusts only the certificates in the file. */
    static SSLContext context(Path file) {
        return context(new TextReader().read(file).text());
    }

    /** Trusts only these certificates. */
    public static SSLContext context(String pem) {
        return TlsContexts.trusting(read(pem));
    }

    /** @throws CommandException if the text contains no certificate */
    public static List<X509Certificate> read(String pem) {
        try {
            List<X509Certificate> certificates = Pem.certificates(pem);
            if (!certificates.isEmpty()) {
                return certificates;
            }
        } catch (GeneralSecurityException e) {
            throw new CommandException("not a certificate in PEM format: " + e.getMessage());
        }
        throw new CommandException("there is no certificate in PEM format (-----BEGIN CERTIFICATE-----)");
    }
}
