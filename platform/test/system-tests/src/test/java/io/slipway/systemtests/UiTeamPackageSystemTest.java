package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The form of a package, for a developer of a team. */
@SystemTest
@LongTest(guards = {"ui", "packages"})
@Needs(Need.CHROMIUM)
class UiTeamPackageSystemTest {
    @TempDir
    Path folder;

    @Test
    void theNameAndAnOpenDependencyAreInTheTeamsPath() {
        // With so little memory no task starts.
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"), "--resources", "cpus:1;mem:64");
                UiBrowser ui = new UiBrowser(cluster.url())) {
            Slipway ann = cluster.developer("ann", "/shop");
            ui.logIn("/ui/packages", "ann", "a long password of ann");
            ui.click("timeseries");
            ui.click("Install");
            ui.click("Kafka");
            ui.fill("app", "/kafka");
            ui.click("Review");
            ui.sees("2 changed options");
            ui.click("Install");
            ui.sees("/shop/timeseries is being deployed");
            ui.sees("reads from /kafka and stores in /shop/cassandra");
            ui.sees("{fromSecret: shop/timeseries/password}");
            ui.sees("waits for /shop/cassandra, which does not exist");
            assertThat(ann.cli("package", "install", "cassandra", "--app-id", "/other", "--set", "security.login=true")
                            .exitCode())
                    .isOne();
            assertThat(cluster.cli("secret", "list").out()).doesNotContain("other");
        }
    }
}
