package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An app preempts a job and another app, with real processes. */
@SystemTest
class PrioritiesSystemTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    void victimsStopGracefullySayWhyAndComeBack() {
        try (Slipway slipway =
                Slipway.withTeam(folder.resolve("home"), "--agents", "1", "--resources", "cpus:2;mem:1024")) {
            String work = "cd " + folder
                    + "; test -e saved && exit 0; trap 'touch saved; exit 0' TERM; touch began; sleep 999 & wait";
            assertThat(slipway.cli("job", "add", "crunch", "--cmd", work, "--priority", "1001")
                            .err())
                    .contains("priority", "1000");
            assertThat(slipway.cli("job", "add", "crunch", "--cmd", work, "--priority", "0")
                            .exitCode())
                    .isZero();
            assertThat(slipway.send("POST", "/v1/jobs/crunch/runs", "{}").statusCode())
                    .isEqualTo(201);
            start(slipway, "low", 1, 10);
            Slipway.await("the job at work", SOON, () -> Files.exists(folder.resolve("began")) ? true : null);

            start(slipway, "high", 2, 100);
            assertThat(folder.resolve("saved")).exists();
            Slipway.await(
                    "the end of the victim",
                    SOON,
                    () -> slipway.json("/v2/apps/low").path("app").get("lastTaskFailure"));
            assertThat(slipway.cli("app", "status", "low").out())
                    .contains("Last preemption", "Preempted for /high (priority 100)");

            slipway.send("DELETE", "/v2/apps/high?force=true", "");
            awaitRunning(slipway, "low");
            Slipway.await(
                    "the end of the run",
                    SOON,
                    () -> slipway.json("/v1/jobs/crunch/runs").isEmpty() ? true : null);
            assertThat(slipway.cli("job", "show", "crunch").out()).contains("success", "interrupted once");
        }
    }

    private static void start(Slipway slipway, String id, int cpus, int priority) {
        String app = """
   {"id":"%s","cmd":"sleep 999","cpus":%d,"priority":%d,"upgradeStrategy":{"minimumHealthCapacity":0}}""";
        assertThat(slipway.send("POST", "/v2/apps", app.formatted(id, cpus, priority))
                        .statusCode())
                .isEqualTo(201);
        awaitRunning(slipway, id);
    }

    private static void awaitRunning(Slipway slipway, String id) {
        Slipway.await(
                "a task of " + id,
                SOON,
                () -> slipway.json("/v2/apps/" + id).at("/app/tasksRunning").asInt() == 1 ? true : null);
    }
}
