package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** It is 2026-01-01, 00:00 UTC. */
class JobTest {
    private static final String SCHEDULE = "{\"id\":\"default\",\"cron\":\"30 2 * * *\",\"timezone\":\"Europe/Berlin\","
            + "\"enabled\":true,\"nextRunAt\":\"2026-01-01T01:30:00.000+0000\","
            + "\"nextRuns\":[\"2026-01-01T01:30:00.000+0000\",\"2026-01-02T01:30:00.000+0000\"]}";
    private static final String RUN = "\"run\":{\"cmd\":\"echo hello\",\"cpus\":0.1,\"mem\":32}";
    private static final String ACTIVE = "{\"id\":\"default-202512310130\",\"status\":\"ACTIVE\",\"state\":\"running\","
            + "\"createdAt\":\"2025-12-31T23:59:00.000+0000\",\"completedAt\":null,"
            + "\"tasks\":[{\"id\":\"t1\",\"agentId\":\"a1\",\"sandbox\":\"/framework/f/executor/t1/latest\"}]}";
    private static final String JOB = "{\"id\":\"report\",\"description\":\"for the team\",\"dependencies\":[]," + RUN
            + ",\"schedules\":[" + SCHEDULE + "],\"activeRuns\":[" + ACTIVE + "],"
            + "\"historySummary\":{\"lastSuccessAt\":\"2025-12-31T23:00:00.000+0000\",\"lastFailureAt\":null},"
            + "\"history\":{\"successfulFinishedRuns\":[{\"id\":\"r1\",\"state\":\"success\",\"createdAt\":\"2025-12-31T22:59:00.000+0000\","
            + "\"finishedAt\":\"2025-12-31T23:00:00.000+0000\"}],\"failedFinishedRuns\":[],"
            + "\"skippedFinishedRuns\":[{\"id\":\"r2\",\"state\":\"skipped\",\"createdAt\":\"2025-12-31T23:30:00.000+0000\","
            + "\"finishedAt\":\"2025-12-31T23:30:00.000+0000\",\"reason\":\"too late\"}]}}";

    private final FakeDoor door = new FakeDoor();
    private final TimeZone zone = TimeZone.getDefault();

    @BeforeEach
    void serve() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        door.on("GET /v1/jobs", 200, "[" + JOB + "]")
                .on("GET /v1/jobs/report", 200, JOB)
                .on("POST /v0/scheduled-jobs", 201, JOB)
                .on("PUT /v0/scheduled-jobs/report", 200, JOB);
    }

    @AfterEach
    void close() {
        TimeZone.setDefault(zone);
        door.close();
    }

    private CommandRun job(String... args) {
        String[] all = new String[args.length + 1];
        all[0] = "job";
        System.arraycopy(args, 0, all, 1, args.length);
        return CommandRun.of(door, all);
    }

    @Test
    void createsAJobFromOptionsAndShowsItsNextRuns() {
        CommandRun run = job(
                "add",
                "report",
                "--cmd",
                "echo hello",
                "--mem",
                "32",
                "--cron",
                "30 2 * * *",
                "--timezone",
                "Europe/Berlin");
        assertThat(run.out()).isEqualTo("""
            Created job report.
            Schedule default: 30 2 * * * in Europe/Berlin, next runs:
              Thu 2026-01-01 02:30 +01:00, here Thu 2026-01-01 01:30 +00:00 (in 90 min)
              Fri 2026-01-02 02:30 +01:00, here Fri 2026-01-02 01:30 +00:00 (in 25 h 30 min)
            """);
        assertThat(door.asked)
                .as("without this header, cron has the meaning of Metronome")
                .allMatch(request -> request.headers().all("X-Slipway-Fields").contains("all"));
        assertThat(Json.parse(door.bodies("POST /v0/scheduled-jobs").get(0)))
                .isEqualTo(Json.parse("{\"id\":\"report\",\"run\":{\"cmd\":\"echo hello\",\"mem\":32},\"schedules\":"
                        + "[{\"id\":\"default\",\"cron\":\"30 2 * * *\",\"timezone\":\"Europe/Berlin\"}]}"));
    }

    @Test
    void namesTheLineOfTheFileThatIsRefused(@TempDir Path folder) throws Exception {
        door.on(
                "POST /v0/scheduled-jobs",
                422,
                "{\"message\":\"Object is not valid\",\"details\":[{\"path\":\"/run/cpus\",\"errors\":[\"too"
                        + " few\"]}]}");
        Path file = Files.writeString(folder.resolve("job.json"), "{\"id\":\"a\",\n \"run\":\n  {\"cpus\":0}}");
        CommandRun run = job("add", "-f", file.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("job.json:3: /run/cpus: too few");
        assertThat(job("add", "a", "--cpus", "0").err())
                .isEqualTo("slipway: the job was refused:\n  run/cpus: too few\n");
    }

    @Test
    void takesTheFileAsAnArgumentLikeAppsAndPods(@TempDir Path folder) throws Exception {
        String definition = "{\"id\":\"report\",\"run\":{\"cmd\":\"true\"}}";
        Path file = Files.writeString(folder.resolve("nightly"), definition);

        assertThat(job("add", file.toString()).out()).startsWith("Created job report.");
        assertThat(job("add", "/exports/all.json", "--cmd", "true").exitCode()).isZero();
        assertThat(job("add", folder + "/missing.json").err()).contains("missing.json");

        assertThat(door.bodies("POST /v0/scheduled-jobs"))
                .map(body -> Json.parse(body).get("id").text(""))
                .containsExactly("report", "exports.all.json");
    }

    @Test
    void changesOnlyWhatTheOptionsName() {
        assertThat(job("update", "report", "--cron", "0 4 * * *").out()).startsWith("Updated job report.");
        Json sent = Json.parse(door.bodies("PUT /v0/scheduled-jobs/report").get(0));
        assertThat(sent.get("description").text("")).isEqualTo("for the team");
        assertThat(sent.get("run").get("cmd").text("")).isEqualTo("echo hello");
        assertThat(sent.get("schedules").items().get(0).get("cron").text("")).isEqualTo("0 4 * * *");
        assertThat(sent.get("schedules").items().get(0).get("timezone").text(""))
                .isEqualTo("Europe/Berlin");
        assertThat(sent.get("history").isMissing()).isTrue();
        assertThat(job("update", "report").exitCode()).isEqualTo(2);
    }

    @Test
    void listsJobsAndRuns() {
        assertThat(job("list").out()).isEqualTo("""
            JOB     RUNNING  NEXT RUN   LAST SUCCESS  LAST FAILURE
            report  1        in 90 min  60 min ago
            """);
        assertThat(job("runs", "report").out()).isEqualTo("""
            RUN                   STATE    STARTED     TOOK  REASON
            default-202512310130  running  60 s ago
            r2                    skipped  30 min ago  0 s   too late
            r1                    success  61 min ago  60 s
            """);
        assertThat(job("show", "report").out())
                .startsWith("Job report: for the team\n  runs  echo hello\n  with  0.1 CPUs, 32 MiB\n");
        door.on("GET /v1/jobs", 200, "[]");
        assertThat(job("list").out()).startsWith("There are no jobs.");
    }

    @Test
    void waitsForTheEndOfARun() {
        String failed = "{\"id\":\"r3\",\"status\":\"FAILED\",\"reason\":\"exit 3\",\"tasks\":[]}";
        door.on("POST /v1/jobs/report/runs", 201, "{\"id\":\"r3\",\"status\":\"INITIAL\"}")
                .on("GET /v1/jobs/report/runs/r3", 200, failed);
        assertThat(job("run", "report").out()).startsWith("Started run r3.");
        CommandRun run = job("run", "report", "--wait");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("run r3 of job report failed: exit 3");
        door.on("GET /v1/jobs/report/runs/r3", 200, failed.replace("FAILED", "SUCCESS"));
        assertThat(job("run", "report", "--wait").out()).isEqualTo("Run r3 succeeded.\n");
    }

    @Test
    void stopsAllActiveRuns() {
        door.on("POST /v1/jobs/report/runs/default-202512310130/actions/stop", 200, ACTIVE);
        assertThat(job("stop", "report").out()).isEqualTo("Stopping run default-202512310130 of job report.\n");
        door.on("GET /v1/jobs/report", 200, "{\"id\":\"report\"}");
        assertThat(job("stop", "report").err()).isEqualTo("slipway: job report has no active run.\n");
    }

    @Test
    void disablesSchedules() {
        door.on("GET /v1/jobs/report/schedules/default", 200, SCHEDULE)
                .on("PUT /v1/jobs/report/schedules/default", 200, SCHEDULE);
        assertThat(job("disable", "report").out()).startsWith("Disabled the schedules of job report.");
        Json sent =
                Json.parse(door.bodies("PUT /v1/jobs/report/schedules/default").get(0));
        assertThat(sent.get("enabled").flag(true)).isFalse();
    }

    @Test
    void showsTheOutputOfTheLatestRun() {
        door.on("GET /slipway/v1/logs", 200, "{\"more\":true}"); // the search has stopped early, so the files are read
        door.on("GET /agent/a1/files/read", request -> {
            assertThat(request.query().first("path"))
                    .hasValueSatisfying(path -> assertThat(path).startsWith("/framework/f/executor/t1/latest/std"));
            boolean rotated = request.query().first("path").orElse("").endsWith(".1");
            boolean size = request.query().first("offset").isEmpty();
            return rotated
                    ? HttpResponse.message(404, "no such file")
                    : HttpResponse.json(
                            200, size ? "{\"data\":\"\",\"offset\":6}" : "{\"data\":\"hello\\n\",\"offset\":0}");
        });
        assertThat(job("log", "report").out()).isEqualTo("hello\n");
        assertThat(Json.parse(job("log", "report", "--json").out()).get("lines").texts())
                .containsExactly("hello");
    }
}
