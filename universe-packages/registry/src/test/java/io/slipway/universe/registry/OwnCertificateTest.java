package io.slipway.universe.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.pem.Pem;
import io.slipway.testing.SlowTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SlowTest
class OwnCertificateTest {

    @Test
    void itNamesAllAddressesAndStaysUntilTheyChange(@TempDir Path folder) throws Exception {
        List<String> addresses = List.of("10.0.0.12:31500", "registry.example.com");
        String pem = OwnCertificate.in(folder, addresses).pem();

        assertThat(Pem.certificates(pem).get(0).getSubjectAlternativeNames())
                .containsExactly(List.of(7, "10.0.0.12"), List.of(2, "registry.example.com"));
        assertThat(OwnCertificate.in(folder, addresses).pem()).isEqualTo(pem);
        assertThat(OwnCertificate.in(folder, addresses.subList(0, 1)).pem()).isNotEqualTo(pem);
    }
}
