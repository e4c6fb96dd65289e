package io.slipway.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.certificates.ClusterCa;
import io.slipway.http.Peer;
import io.slipway.http.tls.CertificateNames;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.TlsFolder;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterCertificateTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final TlsFolder.Wanted WANTED =
            new TlsFolder.Wanted(Peer.Role.MASTER, false, Optional.of("prod"), List.of("10.0.0.1", "m1.example"));

    private final SimulatedTime time = new SimulatedTime();

    @TempDir
    private Path folder;

    private ClusterCa ca;

    @BeforeEach
    void issue() throws IOException {
        ca = ClusterCa.create(folder.resolve("ca"), "prod", time);
        ca.issueMaster("m1", WANTED.hosts(), YEAR).write(folder);
        // A renewal is noticed by the time of the file, which may be coarse.
        Files.setLastModifiedTime(folder.resolve("node.pem"), FileTime.fromMillis(1000));
    }

    private NodeTls open() {
        return NodeTls.open(folder, WANTED, Optional.empty(), time);
    }

    private UnitHealth health(NodeTls tls) {
        MasterCertificate certificate = MasterCertificate.renewed(folder, time);
        time.advance(Duration.ofSeconds(2));
        return CertificateHealth.of(tls, certificate::failure, time, new Metrics())
                .get();
    }

    @Test
    void renewsAfterTwoThirdsWithTheSameKeyAndNames() {
        ca.renewalKey().write(folder);
        X509Certificate first = open().certificate();
        time.advance(Duration.ofDays(240));
        MasterCertificate.renewed(folder, time);
        assertThat(open().certificate()).isEqualTo(first);

        time.advance(Duration.ofDays(5));
        MasterCertificate.renewed(folder, time);
        X509Certificate second = open().certificate();
        assertThat(second.getNotAfter().toInstant()).isEqualTo(time.now().plus(YEAR));
        assertThat(second.getPublicKey()).isEqualTo(first.getPublicKey());
        assertThat(CertificateNames.peer(second)).isEqualTo(CertificateNames.peer(first));
    }

    @Test
    void warnsWeeksAheadIfItCannotRenew() {
        NodeTls tls = open();
        time.advance(Duration.ofDays(330));
        assertThat(health(tls).problems()).isEmpty();
        time.advance(Duration.ofDays(8));
        assertThat(health(tls).healthy()).isTrue();
        assertThat(health(tls).problems()).extracting(Problem::next).containsExactly("slipway install deploy");
        time.advance(Duration.ofDays(21));
        assertThat(health(tls).healthy()).isFalse();
        time.advance(Duration.ofDays(7));
        assertThat(health(tls).output())
                .contains("expired on " + tls.certificate().getNotAfter().toInstant(), "masters-ca.key is missing");
        assertThat(NodeTls.problems(folder, WANTED, Optional.empty(), time)).hasSize(1);

        ca.renewalKey().write(folder);
        assertThat(NodeTls.problems(folder, WANTED, Optional.empty(), time)).isEmpty();
        assertThat(health(tls).problems()).isEmpty();
    }

    @Test
    void expiredCertificateForUsersBlocksNeitherStartNorRenewal() {
        ca.renewalKey().write(folder);
        Path own = folder.resolve("own");
        ca.issueMaster("x", List.of("slipway.example"), Duration.ofDays(1)).write(own);
        time.advance(Duration.ofDays(360));
        NodeTls tls = NodeTls.open(
                folder, WANTED, Optional.of(new NodeTls.Given(own.resolve("node.pem"), own.resolve("node.key"))), time);

        assertThat(health(tls).problems()).extracting(Problem::id).containsExactly("certificate:front-door");
    }

    @Test
    void reportsAuthoritiesMonthsAhead() {
        ca.renewalKey().write(folder);
        NodeTls tls = open();
        time.advance(Duration.between(time.now(), ca.expires()).minusDays(170));

        assertThat(health(tls).problems()).extracting(Problem::subject).containsExactly("agents-ca", "masters-ca");
    }

    @Test
    void doesNotRenewTheCertificateOfAnAgent() {
        ca.renewalKey().write(folder);
        ca.issueAgent("a1", WANTED.hosts(), Duration.ofDays(1)).write(folder);

        assertThat(MasterCertificate.renewed(folder, time).failure()).contains("was not issued by");
    }
}
