package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The checksum of Jenkins' war should be set whenever the war is. */
class CompanionOptionTest {
    private static final String WAR = "'options':{'controller':{'war':'file:/a.war'}}";

    private final FakeMarathon marathon = new FakeMarathon();
    private final TestCosmos cosmos =
            new TestCosmos(Checkout.path("universe-packages/packages"), new MemoryDisk(), marathon);

    @AfterEach
    void close() {
        cosmos.close();
    }

    private HttpResponse.Full install(String fields) {
        return cosmos.post(
                "/package/install", "install", 2, ("{'packageName':'jenkins'," + fields + "}").replace('\'', '"'));
    }

    private HttpResponse.Full update(String fields) {
        return cosmos.service("update", ("{'appId':'/jenkins','replace':false," + fields + "}").replace('\'', '"'));
    }

    @Test
    void installAndUpdateWarnOfAWarWithTheChecksumOfAnother() {
        assertThat(warnings(install(WAR))).contains("'controller.sha256' is still");

        String other = "'options':{'controller':{'war':'file:/b.war','sha256':'" + "b".repeat(64) + "'}}";
        assertThat(warnings(update(other))).isEmpty();
        assertThat(warnings(update(WAR))).contains("'controller.sha256' is still");
    }

    private static String warnings(HttpResponse.Full accepted) {
        assertThat(accepted.status()).as(accepted.text()).isEqualTo(200);
        return String.join("; ", accepted.headers().all("X-Slipway-Warning"));
    }
}
