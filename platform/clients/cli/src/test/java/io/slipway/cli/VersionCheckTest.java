package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionCheckTest {
    private final FakeDoor door = new FakeDoor().on("DELETE /v1/jobs/a", 200, "{}");

    @AfterEach
    void close() {
        door.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "app list", "job remove a", "deploy -f -", "app rollback a", "events -f"})
    void anOldClusterGetsNoOtherRequest(String command) {
        door.on(FakeDoor.VERSION, 200, "{\"slipway-version\":\"0.3.0\"}");

        CommandRun run = CommandRun.withInput(door, "{\"id\":\"a\",\"cmd\":\"true\"}", command.split(" "));

        assertThat(run.err()).contains(door.url() + " runs Slipway 0.3.0", "Upgrade it to 0.4.0 first");
        assertThat(run.exitCode()).isOne();
        assertThat(door.asked).isEmpty();
    }

    @Test
    void theMasterThatAnswersIsChecked() {
        try (FakeDoor other = new FakeDoor()) {
            door.on(FakeDoor.VERSION, 503, "{}");
            other.on(FakeDoor.VERSION, 200, "{\"slipway-version\":\"0.3.0\"}");

            assertThat(CommandRun.of(Map.of("SLIPWAY_URL", door.url() + "," + other.url()), "", "app", "list")
                            .err())
                    .contains("runs Slipway 0.3.0");
        }
    }

    @Test
    void theOldestSupportedClusterIsAskedOnce() {
        assertThat(CommandRun.of(door, "status").exitCode()).isZero();

        assertThat(door.asked).hasSizeGreaterThan(1);
        assertThat(door.versionsAsked).isOne();
    }

    @Test
    void aMasterThatCannotTellItsVersionIsReadButNotChanged() {
        door.on(FakeDoor.VERSION, 503, "{\"message\":\"overloaded\"}");

        assertThat(CommandRun.of(door, "app", "list").exitCode()).isZero();
        assertThat(CommandRun.of(door, "job", "remove", "a").err()).contains("overloaded");
        assertThat(door.asked).extracting(HttpRequest::method).containsOnly("GET");
    }
}
