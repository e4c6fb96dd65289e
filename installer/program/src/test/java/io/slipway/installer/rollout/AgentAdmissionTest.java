package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.certificates.ClusterCa;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentAdmissionTest {
    @TempDir
    private Path folder;

    @Test
    void agentsOnlyNeedATokenWithoutAValidCertificate() throws IOException {
        SimulatedTime time = new SimulatedTime();
        ClusterCa.create(folder.resolve("ca"), "plant", time)
                .issueAgent("a1", List.of("10.0.0.4"), Duration.ofDays(90))
                .write(folder.resolve("tls"));
        String certificate = Files.readString(folder.resolve("tls/node.pem"));
        Instant now = time.now();

        assertThat(AgentAdmission.reason("", "10.0.0.4", now)).hasValue("missing, and the agent has no certificate");
        assertThat(AgentAdmission.reason("half a file", "10.0.0.4", now)).isPresent();
        assertThat(AgentAdmission.reason(certificate, "10.0.0.4", now.plus(Duration.ofDays(89))))
                .isEmpty();
        assertThat(AgentAdmission.reason(certificate, "10.0.0.4", now.plus(Duration.ofDays(91)))
                        .orElseThrow())
                .contains("expired");
        assertThat(AgentAdmission.hasExpired(certificate, now.plus(Duration.ofDays(89))))
                .isFalse();
        assertThat(AgentAdmission.hasExpired(certificate, now.plus(Duration.ofDays(91))))
                .isTrue();
        assertThat(AgentAdmission.reason(certificate, "10.0.0.5", now).orElseThrow())
                .contains("is for 10.0.0.4");
    }

    @Test
    void detectsRevokedCertificates() throws IOException, GeneralSecurityException {
        ClusterCa ca = ClusterCa.create(folder.resolve("ca"), "plant", new SimulatedTime());
        ca.issueAgent("a1", List.of("10.0.0.4"), Duration.ofDays(90)).write(folder.resolve("tls"));
        String certificate = Files.readString(folder.resolve("tls/node.pem"));
        String key = Pem.keyFingerprint(Pem.certificates(certificate).get(0));

        assertThat(AgentAdmission.isOf(certificate, Set.of("other", key))).isTrue();
        assertThat(AgentAdmission.isOf(certificate, Set.of("other"))).isFalse();
        assertThat(AgentAdmission.isOf("", Set.of(key))).isFalse();
    }
}
