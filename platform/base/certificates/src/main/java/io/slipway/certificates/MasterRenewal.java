package io.slipway.certificates;

import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;

/**
 * Renews the certificate in a master's {@code tls-folder} with {@code masters-ca.key}. This needs no other node, so it
 * also works after all certificates have expired. The key stays the same, so only one file changes.
 */
public final class MasterRenewal {
    /** The lifetime of a master's certificate. */
    public static final Duration VALIDITY = Duration.ofDays(365);

    /** Also a certificate with a short life is renewed before its end is reported as a problem. */
    private static final Duration LEFT_MIN = Duration.ofDays(30);

    private MasterRenewal() {}

    /**
     * Renews after two thirds of the lifetime, and also before its start: a wrong clock may have issued it.
     *
     * @return whether it has replaced {@code node.pem}
     * @throws CertificateException if it is due and cannot be renewed
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    public static boolean renewIfDue(Path folder, Clock clock) {
        Path file = folder.resolve(TlsFiles.NODE);
        X509Certificate old = KeyFiles.certificate(file);
        boolean early = clock.now().isBefore(old.getNotBefore().toInstant());
        if (!early
                && clock.now().isBefore(Pem.renewal(old))
                && clock.now().plus(LEFT_MIN).isBefore(old.getNotAfter().toInstant())) {
            return false;
        }
        if (!Files.exists(folder.resolve(TlsFiles.MASTERS_CA_KEY))) {
            throw new CertificateException(folder.resolve(TlsFiles.MASTERS_CA_KEY) + " is missing");
        }
        Authority authority = Authority.load(folder, "masters-ca");
        if (clock.now().isBefore(authority.certificate().getNotBefore().toInstant())) {
            throw new CertificateException("this machine's clock is before the start of " + TlsFiles.MASTERS_CA);
        }
        if (!early
                && !old.getNotAfter()
                        .toInstant()
                        .isBefore(authority.certificate().getNotAfter().toInstant())) {
            throw new CertificateException(TlsFiles.MASTERS_CA + " is not valid any longer than that");
        }
        String renewed = KeyFiles.text(authority.renew(old, VALIDITY, clock));
        // Checked last, because somebody may be replacing key and certificate now.
        if (!Keys.match(KeyFiles.key(folder.resolve(TlsFiles.NODE_KEY), old), old.getPublicKey())
                || !KeyFiles.certificate(file).equals(old)) {
            throw new CertificateException(TlsFiles.NODE_KEY + " is not the key of " + file);
        }
        new TlsFiles(List.of(new TlsFiles.Entry(TlsFiles.NODE, renewed, false))).write(folder);
        return true;
    }
}
