package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs all commands of the guide for authors of packages, in their order and unchanged. */
@SystemTest
@LongTest(guards = "packages")
class PackageGuideSystemTest {
    private static final Path GUIDE = Checkout.path("docs/develop/packages.md");

    @TempDir
    Path folder;

    @Test
    void everyCommandOfTheGuideWorks() throws Exception {
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"))) {
            List<String> blocks = TypedCommands.of(GUIDE);
            blocks.forEach(new TypedCommands(folder, cluster.environment())::run);

            assertThat(blocks).hasSizeGreaterThan(3);
            Slipway.await(
                    "the guide to have removed its apps",
                    Duration.ofMinutes(1),
                    () -> cluster.json("/v2/apps").path("apps").isEmpty() ? true : null);
        }
    }
}
