package io.slipway.universe.edge.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A certificate that HAProxy accepts.
 *
 * @param secret its name in {@link Certificates#FOLDER}
 * @param file in HAProxy's folder; another text gets another name
 * @param names the hosts that it is for
 */
public record Certificate(String secret, String file, List<String> names, Instant begins, Instant expires) {
    private static final Pattern FIRST = Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");
    private static final Integer DNS_NAME = 2;

    static Certificate of(String secret, String pem) throws CertificateException {
        Matcher first = FIRST.matcher(pem);
        if (!first.find() || !pem.contains("PRIVATE KEY-----")) {
            throw new CertificateException("expected a certificate, its chain and its private key in one PEM text");
        }
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(first.group().getBytes(StandardCharsets.UTF_8)));
        List<String> names =
                Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                        .filter(name -> DNS_NAME.equals(name.get(0)))
                        .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
                        .toList();
        return new Certificate(
                secret,
                UUID.nameUUIDFromBytes((secret + pem).getBytes(StandardCharsets.UTF_8)) + ".pem",
                names,
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** Whether it is valid for this host. */
    public boolean covers(String host) {
        return names.contains(host) || names.contains(host.replaceFirst("^[^.]+", "*"));
    }

    /** Whether clients accept its dates. */
    boolean isCurrent(Instant now) {
        return !now.isBefore(begins) && now.isBefore(expires);
    }

    /** Whether it is in the last third of its life. */
    boolean isDue(Instant now) {
        return now.isAfter(expires.minus(Duration.between(begins, expires).dividedBy(3)));
    }
}
