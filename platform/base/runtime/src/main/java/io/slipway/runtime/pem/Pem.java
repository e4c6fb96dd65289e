package io.slipway.runtime.pem;

import io.slipway.runtime.files.Sha256;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Certificates, keys and requests in PEM (RFC 7468), and their fingerprints. The message of an exception continues the
 * name of the file or field, such as {@code holds no certificate in PEM}.
 */
public final class Pem {
    /** The label of certificates. */
    public static final String CERTIFICATE = "CERTIFICATE";

    /** The label of private keys in PKCS #8, not encrypted. */
    public static final String KEY = "PRIVATE KEY";

    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    private Pem() {}

    /**
     * The contents of all blocks with this label, in their order; none when there is no such block.
     *
     * @throws GeneralSecurityException when one is damaged
     */
    public static List<byte[]> blocks(String text, String label) throws GeneralSecurityException {
        List<byte[]> found = new ArrayList<>();
        Matcher matcher = Pattern.compile("-----BEGIN " + label + "-----([^-]+)-----END " + label + "-----")
                .matcher(text);
        while (matcher.find()) {
            found.add(decode(matcher.group(1)));
        }
        return found;
    }

    /** A block of text with this label and content. */
    public static String block(String label, byte[] content) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /**
     * All certificates in a text, in their order.
     *
     * @throws GeneralSecurityException if there is none, or one is invalid; the message says what to do
     */
    public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        for (byte[] encoded : blocks(text, CERTIFICATE)) {
            found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
        }
        if (found.isEmpty()) {
            throw new CertificateException("has no certificate in PEM; expected '-----BEGIN CERTIFICATE-----'");
        }
        return List.copyOf(found);
    }

    /**
     * Reads the key in a text: PKCS #8, not encrypted, of the same type as the certificate.
     *
     * @param owner the key's certificate
     * @throws GeneralSecurityException if there is none, or it is invalid; the message says what to do
     */
    public static PrivateKey key(String text, X509Certificate owner) throws GeneralSecurityException {
        List<byte[]> keys = blocks(text, KEY);
        if (keys.isEmpty()) {
            throw new GeneralSecurityException("holds no key in PKCS #8; expected '-----BEGIN PRIVATE KEY-----', which"
                    + " `openssl pkcs8 -topk8 -nocrypt` makes");
        }
        try {
            return KeyFactory.getInstance(owner.getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(keys.get(0)));
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(
                    "has a key of another type than the certificate's, which is "
                            + owner.getPublicKey().getAlgorithm(),
                    e);
        }
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(base64.getBytes(StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("is damaged: the text between BEGIN and END is not Base64", e);
        }
    }

    /** Encodes a certificate. */
    public static String text(X509Certificate certificate) {
        try {
            return block(CERTIFICATE, certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalArgumentException("cannot encode the certificate", e);
        }
    }

    /**
     * The SHA-256 of a certificate in lower-case hexadecimal; {@code openssl x509 -fingerprint -sha256} prints it in
     * upper case with colons.
     */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.of(certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalArgumentException("cannot encode the certificate", e);
        }
    }

    /**
     * The SHA-256 of a certificate's public key in lower-case hexadecimal. It stays the same when the certificate is
     * renewed.
     */
    public static String keyFingerprint(X509Certificate certificate) {
        return Sha256.of(certificate.getPublicKey().getEncoded());
    }

    /**
     * Parses a fingerprint, with or without colons and upper case.
     *
     * @throws IllegalArgumentException if it is not a SHA-256
     */
    public static String readFingerprint(String text) {
        String bare = text.replace(":", "").strip().toLowerCase(Locale.ROOT);
        if (!FINGERPRINT.matcher(bare).matches()) {
            throw new IllegalArgumentException(
                    "fingerprint '" + text + "': expected the SHA-256 of a certificate, 64 hexadecimal digits");
        }
        return bare;
    }

    /** When a certificate is due for renewal: after two thirds of its lifetime. */
    public static Instant renewal(X509Certificate certificate) {
        Instant begin = certificate.getNotBefore().toInstant();
        return begin.plus(Duration.between(begin, certificate.getNotAfter().toInstant())
                .multipliedBy(2)
                .dividedBy(3));
    }
}
