package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a running cluster, whose process is killed shortly before a run is due. */
@SystemTest
@LongTest(guards = "jobs")
class JobsSystemTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxx");

    @TempDir
    Path folder;

    @Test
    void aJobRunsOnceAtItsTimeAlthoughTheClusterIsKilled() {
        Path file = folder.resolve("runs");
        try (Slipway slipway = Slipway.withTeam(folder.resolve("home"))) {
            String cmd = "echo $SLIPWAY_JOB_NOMINAL >> " + file;
            Slipway.Outcome added = slipway.cli(
                    "job", "add", "count", "--cmd", cmd, "--cpus", "0.1", "--mem", "32", "--cron", "* * * * *");
            assertThat(added.exitCode()).as(added.err()).isZero();
            runsOnRequest(slipway);
            refusesAScheduleThatNeverFires(slipway);

            Instant due = Slipway.await("a run that is not due at once", Duration.ofSeconds(70), () -> {
                Instant next = nextRun(slipway);
                return next.minusSeconds(2).isAfter(Clock.system().now()) ? next : null;
            });
            Slipway.await(
                    "the second before the run",
                    Duration.ofSeconds(70),
                    () -> Clock.system().now().isAfter(due.minusSeconds(1)) ? true : null);
            slipway.kill();
            slipway.start();
            String nominal = due.toString().replace("Z", ".000Z");
            Slipway.await("the run at " + nominal, SOON, () -> lines(file).contains(nominal) ? true : null);
            Slipway.await(
                    "the end of the run",
                    SOON,
                    () -> slipway.json("/v1/jobs/count/runs").isEmpty() ? true : null);
            assertThat(lines(file)).as("each time once").doesNotHaveDuplicates();
            assertThat(slipway.send("DELETE", "/v1/jobs/count?stopCurrentJobRuns=true", "")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private static void runsOnRequest(Slipway slipway) {
        String job = "{\"id\":\"hello\",\"run\":{\"cmd\":\"echo hello; exit 3\",\"cpus\":0.1,\"mem\":32}}";
        assertThat(slipway.send("POST", "/service/metronome/v1/jobs", job).statusCode())
                .isEqualTo(201);
        Slipway.Outcome run = slipway.cli("job", "run", "hello", "--wait");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("failed: ");
        assertThat(slipway.cli("job", "log", "hello").out()).isEqualTo("hello\n");
        assertThat(slipway.cli("job", "log", "hello", "--since", "1h", "--grep", "^hel+o")
                        .out())
                .endsWith(" stdout | hello\n");
    }

    private static void refusesAScheduleThatNeverFires(Slipway slipway) {
        Slipway.Outcome refused = slipway.cli("job", "add", "never", "--cmd", "echo hello", "--cron", "0 0 30 2 *");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("'0 0 30 2 *' never fires");
        assertThat(slipway.json("/service/metronome/v1/jobs")).hasSize(2);
    }

    private static Instant nextRun(Slipway slipway) {
        JsonNode schedule = slipway.json("/v1/jobs/count/schedules").get(0);
        return OffsetDateTime.parse(schedule.path("nextRunAt").asText(), TIME).toInstant();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
