package io.slipway.access.secrets;

import io.slipway.runtime.health.Problem;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.pem.Expiry;
import io.slipway.runtime.pem.Pem;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The certificates among the secrets: those of edge, Kafka, the registry and users' apps. Each is a metric, and in time
 * a problem of the secret's team. Thread-safe.
 */
final class SecretCertificates {
    static final Meter METER = Meter.gauge(
            "secret.certificate.expiry.timestamp.seconds",
            "When the certificate in a secret expires, in Unix time.",
            "secret");

    /** In the paths of the certificates that edge orders and renews by ACME. */
    private static final String ORDERED = "/certificates/acme-";

    private final Map<String, Expiry> ends = new ConcurrentSkipListMap<>();

    void put(String path, String value) {
        expiry(path, value).ifPresentOrElse(end -> ends.put(path, end), () -> remove(path));
    }

    void remove(String path) {
        ends.remove(path);
    }

    void clear() {
        ends.clear();
    }

    /** A chain ends with its first certificate. A list of authorities often keeps old ones, and ends with the last. */
    private static Optional<Expiry> expiry(String path, String value) {
        if (!value.contains("-----BEGIN CERTIFICATE-----")) {
            return Optional.empty();
        }
        try {
            List<X509Certificate> all = Pem.certificates(value);
            if (all.get(0).getBasicConstraints() >= 0) {
                return all.stream().map(Expiry::of).max(Comparator.comparing(Expiry::end));
            }
            return Optional.of(path.contains(ORDERED) ? Expiry.ofRenewed(all.get(0)) : Expiry.of(all.get(0)));
        } catch (GeneralSecurityException | RuntimeException e) {
            return Optional.empty(); // a secret may be any text, and none may keep the log from being applied
        }
    }

    List<Metrics.Sample> samples() {
        return ends.entrySet().stream()
                .map(one -> Metrics.Sample.of((double) one.getValue().end().getEpochSecond(), "secret", one.getKey()))
                .toList();
    }

    List<Problem> problems(Instant now) {
        List<Problem> problems = new ArrayList<>();
        ends.forEach((path, end) -> end.problem(
                        now,
                        "/" + path,
                        "the certificate in the secret " + path,
                        "; replace the secret, or remove it if nothing uses it",
                        "slipway secret create " + path + " --replace --value-file FILE")
                .ifPresent(problem -> problems.add(problem.withPath("/" + path))));
        return problems;
    }
}
