package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher starts client commands with a smaller class path: each command must find all its classes there. */
@SystemTest
class CommandsSystemTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "up",
                "demo",
                "status",
                "health",
                "events",
                "diagnose",
                "version",
                "app",
                "app add",
                "app log",
                "deployment",
                "deployment cancel",
                "node list",
                "package",
                "package install",
                "package lock"
            })
    void everyCommandPrintsItsUsage(String command) {
        String[] arguments = (command + " --help").strip().split(" ");
        Slipway.Outcome help = Slipway.run(Map.of(), Duration.ofMinutes(1), arguments);

        assertThat(help.exitCode()).as(help.err()).isZero();
        assertThat(help.out()).contains(("Usage: slipway " + command).strip());
        assertThat(help.err()).isEmpty();
    }

    /** Help must work with each class path. */
    @ParameterizedTest
    @ValueSource(strings = {"", "up", "install", "app log", "deploy", "bundle", "completion"})
    void helpIsACommandToo(String command) {
        String[] arguments = ("help " + command).strip().split(" ");
        Slipway.Outcome help = Slipway.run(Map.of(), Duration.ofMinutes(1), arguments);

        assertThat(help.exitCode()).as(help.err()).isZero();
        assertThat(help.out()).contains(("Usage: slipway " + command).strip());
    }

    @Test
    void helpShowsThePagesOfTheManual() {
        Map.of(
                        "topics", "cluster/install",
                        "volumes", "slipway volume",
                        "docs/cluster/security.md", "openssl",
                        "disk-full", "disk")
                .forEach((topic, text) -> {
                    Slipway.Outcome page = Slipway.run(Map.of(), Duration.ofMinutes(1), "help", topic);
                    assertThat(page.exitCode()).as(page.err()).isZero();
                    assertThat(page.out()).contains(text).doesNotContain("Usage: slipway");
                });
    }

    @Test
    void anUnknownCommandIsNotReportedAsAnInternalError() {
        Slipway.Outcome unknown = Slipway.run(Map.of(), Duration.ofMinutes(1), "nonsense");

        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.err()).startsWith("slipway: ").contains("'nonsense'", "slipway --help");
    }
}
