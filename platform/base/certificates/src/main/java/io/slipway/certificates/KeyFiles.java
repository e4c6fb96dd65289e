package io.slipway.certificates;

import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/** A certificate and its key in their files. */
final class KeyFiles {
    private KeyFiles() {}

    /** @throws CertificateException when the file holds none */
    static X509Certificate certificate(Path file) {
        try {
            return Pem.certificates(read(file)).get(0);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(file + " " + e.getMessage(), e);
        }
    }

    /** @throws CertificateException when the file holds no key of {@code owner}'s kind */
    static PrivateKey key(Path file, X509Certificate owner) {
        try {
            return Pem.key(read(file), owner);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(file + " " + e.getMessage(), e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e, e);
        }
    }

    static String text(PrivateKey key) {
        return Pem.block(Pem.KEY, key.getEncoded());
    }

    static String text(List<X509Certificate> chain) {
        return chain.stream().map(Pem::text).collect(Collectors.joining());
    }
}
