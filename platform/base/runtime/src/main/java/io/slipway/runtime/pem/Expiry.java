package io.slipway.runtime.pem;

import io.slipway.runtime.health.Problem;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When a certificate or a token ends, and from when on that is a problem. It is critical in the last quarter of the
 * notice.
 *
 * @param notice how long before the end the problem starts
 */
public record Expiry(Instant end, Duration notice) {
    private static final Duration NOTICE = Duration.ofDays(30);

    /** Of a certificate that a person has to replace. */
    public static Expiry of(X509Certificate certificate) {
        return new Expiry(certificate.getNotAfter().toInstant(), NOTICE);
    }

    /** Of a certificate that is renewed at {@link Pem#renewal}: only a renewal that is overdue is a problem. */
    public static Expiry ofRenewed(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration quarter =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(4);
        return new Expiry(end, quarter.compareTo(NOTICE) < 0 ? quarter : NOTICE);
    }

    /** Of a token. A short one is a problem in the last third of its life. */
    public static Expiry ofToken(Instant issued, Instant end) {
        Duration third = Duration.between(issued, end).dividedBy(3);
        return new Expiry(end, third.compareTo(NOTICE) < 0 ? third : NOTICE);
    }

    /** When the problem starts. */
    public Instant start() {
        return end.minus(notice);
    }

    /**
     * The problem, if it has begun.
     *
     * @param what the certificate, as the beginning of a sentence
     * @param more continues the sentence
     */
    public Optional<Problem> problem(Instant now, String subject, String what, String more, String next) {
        return problem("certificate", now, subject, what, more, next);
    }

    /** The same with another kind. */
    public Optional<Problem> problem(String kind, Instant now, String subject, String what, String more, String next) {
        String cause = what + (now.isBefore(end) ? " expires on " : " expired on ") + end + more;
        return now.isBefore(start())
                ? Optional.empty()
                : Optional.of(Problem.warning(kind, subject, cause, next)
                        .criticalIf(!now.isBefore(end.minus(notice.dividedBy(4)))));
    }

    /** The date on which the peer's certificate expired, if that is why a connection failed. */
    public static Optional<String> in(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathValidatorException invalid
                    && invalid.getCause() instanceof CertificateExpiredException
                    && invalid.getCertPath() != null
                    && invalid.getIndex() >= 0
                    && invalid.getCertPath().getCertificates().get(invalid.getIndex())
                            instanceof X509Certificate expired) {
                return Optional.of(expired.getNotAfter().toInstant().toString());
            }
            if (cause instanceof CertificateExpiredException) {
                return Optional.of(String.valueOf(cause.getMessage()).replace("NotAfter: ", ""));
            }
        }
        return Optional.empty();
    }
}
