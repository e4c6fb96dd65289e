package io.slipway.admission;

import io.slipway.http.Peer;
import io.slipway.http.tls.NodeTls;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.pem.Expiry;
import io.slipway.runtime.time.Clock;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reports the end of each certificate that a node uses, as a metric and in time as a problem. Thread-safe. */
public final class CertificateHealth {

    /** Its metrics. */
    public static final List<Meter> METERS = List.of(Meter.gauge(
            "certificate.expiry.timestamp.seconds",
            "When a certificate that this node uses expires, in Unix time.",
            "certificate"));

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-certificates", "Certificates", "Renews the node's certificate, and watches the others");

    /** New authorities need a stop of the cluster, which has to be planned. */
    private static final Duration AUTHORITY_NOTICE = Duration.ofDays(180);

    private static final String DEPLOY = "slipway install deploy";

    private final NodeTls tls;
    private final Supplier<String> failure;
    private final Clock clock;

    private CertificateHealth(NodeTls tls, Supplier<String> failure, Clock clock) {
        this.tls = tls;
        this.failure = failure;
        this.clock = clock;
    }

    /** @param failure why the node's certificate is not renewed; empty if nothing has failed */
    public static Supplier<UnitHealth> of(NodeTls tls, Supplier<String> failure, Clock clock, Metrics metrics) {
        CertificateHealth health = new CertificateHealth(tls, failure, clock);
        metrics.declare(METERS);
        metrics.gauges("certificate.expiry.timestamp.seconds", health::samples);
        return health::unit;
    }

    private Map<String, X509Certificate> authorities() {
        return new TreeMap<>(Map.of(
                "ca",
                tls.root(),
                "masters-ca",
                tls.authority(Peer.Role.MASTER),
                "agents-ca",
                tls.authority(Peer.Role.AGENT)));
    }

    private List<Metrics.Sample> samples() {
        Map<String, X509Certificate> all = authorities();
        all.put("node", tls.certificate());
        tls.givenCertificate().ifPresent(given -> all.put("front-door", given));
        return all.entrySet().stream()
                .map(one -> Metrics.Sample.of(
                        (double) Expiry.of(one.getValue()).end().getEpochSecond(), "certificate", one.getKey()))
                .toList();
    }

    private UnitHealth unit() {
        Instant now = clock.now();
        List<Problem> problems = new ArrayList<>();
        boolean master = tls.self().role() == Peer.Role.MASTER;
        String why = failure.get();
        Expiry own = master ? Expiry.of(tls.certificate()) : Expiry.ofRenewed(tls.certificate());
        own.problem(
                        now,
                        Problem.THIS_NODE,
                        "the certificate of " + tls.self(),
                        why.isEmpty() ? "" : ", and cannot be renewed: " + why,
                        master ? DEPLOY : "slipway node log " + Problem.THIS_NODE)
                .ifPresent(problem ->
                        problems.add(problem.withPart(tls.self().role().word())));
        tls.givenCertificate()
                .flatMap(given -> Expiry.of(given)
                        .problem(
                                now,
                                "front-door",
                                "your certificate for the API port",
                                "; replace the files of tls-certificate and tls-key",
                                DEPLOY))
                .ifPresent(problems::add);
        if (master) {
            authorities()
                    .forEach(
                            (name, authority) -> new Expiry(Expiry.of(authority).end(), AUTHORITY_NOTICE)
                                    .problem(
                                            now,
                                            name,
                                            "the authority " + name,
                                            ", with all that it has issued; create new authorities"
                                                    + " as docs/cluster/security.md describes",
                                            "slipway backup slipway.backup")
                                    .ifPresent(problems::add));
        }
        return UNIT.reporting(problems, "valid until " + own.end());
    }
}
