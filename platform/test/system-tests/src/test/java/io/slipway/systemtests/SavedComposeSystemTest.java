package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A Compose group that releases deployed on {@code slipway up}, after a reboot. Of 0.2.0, {@code home.tar.gz} has log,
 * checkpoints and the persistent volume, and {@code uploads.tar.gz} the engine's volume. The later homes have
 * both as named volumes. They are never replaced.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"deploy", "definitions", "compose", "agent"})
@SystemTest
class SavedComposeSystemTest {
    private static final Path SAVED = Checkout.path("platform/test/system-tests/src/test/resources/saved-compose");

    @Test
    void bothKindsOfVolumeKeepTheirDataThroughAStartAndADeployment(@TempDir Path folder) throws IOException {
        try (Laptop laptop = new Laptop(folder, Laptop.ROOT)) {
            laptop.shell("""
                    set -e
                    cp -r '%s' ~/project && cd ~/project
                    tar -xzf home.tar.gz -C ~
                    docker run --rm -i -v shop_uploads:/www test-web tar -xz -C /www <uploads.tar.gz
                    """.formatted(SAVED)).orFail();
            startsAndIsDeployedAgain(laptop);
            assertThat(laptop.shell("slipway volume list /shop").orFail())
                    .contains("named /shop/data", "named /shop/uploads; the engine's volume shop_uploads");
            servesTheData(laptop);

            laptop.shell(
                            "cd && slipway volume export /shop/uploads u.tgz --yes && slipway volume import /shop/uploads u.tgz --yes")
                    .orFail();
            assertThat(laptop.shell("slipway volume list --orphans").orFail())
                    .contains("the engine's volume shop_uploads");
            servesTheData(laptop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0"})
    void namedVolumesKeepTheirDataThroughAStartAndADeployment(String version, @TempDir Path folder) throws IOException {
        try (Laptop laptop = new Laptop(folder, Laptop.ROOT)) {
            laptop.shell("cp -r '%s' ~/project && tar -xzf ~/project/home-%s.tar.gz -C ~".formatted(SAVED, version))
                    .orFail();
            startsAndIsDeployedAgain(laptop);
            assertThat(laptop.shell("slipway volume list /shop").orFail())
                    .contains(
                            "named /shop/data; mounted by /shop/db",
                            "named /shop/uploads; mounted by /shop/reader, /shop/writer");
            servesTheData(laptop);
        }
    }

    private static void startsAndIsDeployedAgain(Laptop laptop) throws IOException {
        laptop.up("--resources", "cpus:4;mem:4096;disk:20480");
        servesTheData(laptop);

        laptop.shell("cd ~/project && sed -i s/64m/80m/ compose.yaml && slipway deploy -f . --timeout 2m 2>&1")
                .orFail();
        assertThat(laptop.get("/v2/apps/shop/db")).contains("\"mem\":80");
    }

    private static void servesTheData(Laptop laptop) {
        Map.of(8081, "saved rows", 8082, "saved upload", 8083, "saved upload")
                .forEach((port, text) -> laptop.await(
                        text,
                        () -> laptop.run("curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + port + "/saved")
                                .out()));
    }
}
