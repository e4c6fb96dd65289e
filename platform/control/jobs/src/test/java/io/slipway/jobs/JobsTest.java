package io.slipway.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.replication.memory.MemoryDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** How runs start, wait, are repeated and end. */
class JobsTest {
    private final JobsFixture jobs = new JobsFixture();

    private void create(String id, String more, String schedule) {
        String schedules = schedule.isEmpty() ? "" : ",\"schedules\":[{\"id\":\"often\"," + schedule + "}]";
        jobs.send(
                201,
                "POST",
                "/v0/scheduled-jobs",
                "{\"id\":\"" + id + "\",\"run\":{\"cmd\":\"echo hello\",\"cpus\":0.1,\"mem\":32" + more + "}"
                        + schedules + "}");
    }

    private List<String> running() {
        return jobs.master().running().stream()
                .map(task -> task.taskId().value())
                .toList();
    }

    private void end(int task, TaskState state) {
        jobs.master().end(jobs.master().running().get(task).taskId(), state, "exit 1");
    }

    /** The reasons of skipped runs, the newest first. */
    private List<String> skipped(String job) {
        JsonNode runs =
                jobs.get("/v1/jobs/" + job + "?embed=history").path("history").path("skippedFinishedRuns");
        return StreamSupport.stream(runs.spliterator(), false)
                .map(run -> run.path("id").asText() + ": " + run.path("reason").asText())
                .toList();
    }

    @Test
    void startsAScheduledRunWithItsInterval() {
        create("report", "", "\"cron\":\"*/5 * * * *\"");
        jobs.pass(Duration.ofSeconds(299));
        assertThat(running()).isEmpty();
        jobs.pass(Duration.ofSeconds(2));
        assertThat(running()).containsExactly("report_often-202601010005.1");
        TaskInfo task = jobs.master().running().get(0);
        assertThat(task.command().environment())
                .containsEntry("SLIPWAY_JOB_ID", "report")
                .containsEntry("SLIPWAY_JOB_RUN", "often-202601010005")
                .containsEntry("SLIPWAY_JOB_NOMINAL", "2026-01-01T00:05:00.000Z")
                .hasEntrySatisfying(
                        "SLIPWAY_JOB_CREATED", time -> assertThat(time).startsWith("2026-01-01T00:05:0"))
                .containsEntry("SLIPWAY_JOB_INTERVAL_START", "2026-01-01T00:00:00.000Z")
                .containsEntry("SLIPWAY_JOB_INTERVAL_END", "2026-01-01T00:05:00.000Z");
    }

    @Test
    void continuesAfterAFailover() {
        create("report", "", "\"cron\":\"*/5 * * * *\"");
        jobs.pass(Duration.ofSeconds(301));
        jobs.failOver(Duration.ofMinutes(12));
        jobs.pass(Duration.ofSeconds(2));
        assertThat(running())
                .contains("report_often-202601010005.1", "report_often-202601010015.1")
                .hasSize(2);
        assertThat(skipped("report"))
                .containsExactly("often-202601010010: missed by 422 s, and a later run is due (missed: LATEST)");
    }

    @Test
    void skipsARunWhileAnotherIsActiveAndSaysSo() {
        create("report", "", "\"cron\":\"* * * * *\",\"concurrencyPolicy\":\"FORBID\"");
        jobs.pass(Duration.ofSeconds(121));
        assertThat(running()).containsExactly("report_often-202601010001.1");
        assertThat(skipped("report"))
                .containsExactly(
                        "often-202601010002: another run of the job was still active" + " (concurrencyPolicy: FORBID)");
        end(0, TaskState.TASK_FINISHED);
        jobs.pass(Duration.ofSeconds(60));
        assertThat(running()).containsExactly("report_often-202601010003.1");
    }

    @Test
    void oneRunWaitsForTheActiveOne() {
        create("report", "", "\"cron\":\"* * * * *\",\"concurrencyPolicy\":\"QUEUE\"");
        jobs.pass(Duration.ofSeconds(181));
        assertThat(running()).containsExactly("report_often-202601010001.1");
        assertThat(skipped("report")).hasSize(1);
        end(0, TaskState.TASK_FAILED);
        assertThat(running()).containsExactly("report_often-202601010002.1");
    }

    @Test
    void replacesTheActiveRun() {
        create("report", "", "\"cron\":\"* * * * *\",\"concurrencyPolicy\":\"REPLACE\"");
        jobs.pass(Duration.ofSeconds(61));
        jobs.pass(Duration.ofSeconds(60));
        assertThat(running()).containsExactly("report_often-202601010002.1");
        assertThat(jobs.get("/v1/jobs/report/runs/often-202601010001")
                        .path("reason")
                        .asText())
                .isEqualTo("it was replaced by run often-202601010002 (concurrencyPolicy: REPLACE)");
    }

    @Test
    void restartsAFailedTaskUntilTheDeadline() {
        create("report", ",\"restart\":{\"policy\":\"ON_FAILURE\",\"activeDeadlineSeconds\":30}", "");
        String run =
                jobs.send(201, "POST", "/v1/jobs/report/runs", "").path("id").asText();
        List<String> tasks = new ArrayList<>(running());
        end(0, TaskState.TASK_FAILED);
        jobs.pass(Duration.ofSeconds(4));
        assertThat(running()).as("a pause after the failure").isEmpty();
        assertThat(jobs.get("/v1/jobs/report/runs/" + run).path("reason").asText())
                .isEqualTo("exit 1; it is started again at 2026-01-01T00:00:05Z");
        jobs.pass(Duration.ofSeconds(2));
        tasks.addAll(running());
        end(0, TaskState.TASK_FAILED);
        jobs.pass(Duration.ofSeconds(11));
        tasks.addAll(running());
        assertThat(tasks).containsExactly("report_" + run + ".1", "report_" + run + ".2", "report_" + run + ".3");
        end(0, TaskState.TASK_FAILED);
        JsonNode ended = jobs.get("/v1/jobs/report/runs/" + run);
        assertThat(ended.path("status").asText()).isEqualTo("FAILED");
        assertThat(ended.path("reason").asText())
                .isEqualTo("exit 1; not restarted, because its activeDeadlineSeconds of 30 are over");
    }

    @Test
    void repeatsALaunchThatNeverReachedTheAgentButNoFailedTask() {
        create("report", "", "");
        jobs.master().dropNextTask();
        String run =
                jobs.send(201, "POST", "/v1/jobs/report/runs", "").path("id").asText();
        assertThat(running()).containsExactly("report_" + run + ".2");
        end(0, TaskState.TASK_FAILED);
        assertThat(running()).as("it has run, and is not restarted").isEmpty();
        assertThat(jobs.get("/v1/jobs/report/runs/" + run).path("status").asText())
                .isEqualTo("FAILED");
    }

    @Test
    void startsAJobWhenAllItsDependenciesHaveSucceeded() {
        create("load", "", "");
        create("clean", "", "");
        jobs.send(
                201,
                "POST",
                "/v1/jobs",
                "{\"id\":\"mail\",\"run\":{\"cmd\":\"echo mail\",\"cpus\":0.1,\"mem\":32},"
                        + "\"dependencies\":[{\"id\":\"load\"},{\"id\":\"clean\"}]}");
        for (int round = 1; round <= 2; round++) {
            jobs.send(201, "POST", "/v1/jobs/load/runs", "");
            end(0, TaskState.TASK_FINISHED);
            jobs.send(201, "POST", "/v1/jobs/clean/runs", "");
            end(0, TaskState.TASK_FAILED);
            assertThat(running()).as("round " + round + ", after a failure").isEmpty();
            jobs.send(201, "POST", "/v1/jobs/clean/runs", "");
            end(0, TaskState.TASK_FINISHED);
            assertThat(running()).as("round " + round).hasSize(1).allMatch(id -> id.startsWith("mail_"));
            end(0, TaskState.TASK_FINISHED);
        }
        assertThat(jobs.send(409, "DELETE", "/v1/jobs/load", "").path("message").asText())
                .startsWith("Other jobs depend on 'load': mail");
    }

    @Test
    void killsTheTasksOfARemovedJob() {
        create("report", "", "");
        jobs.send(201, "POST", "/v1/jobs/report/runs", "");
        assertThat(running()).hasSize(1);
        jobs.send(200, "DELETE", "/v1/jobs/report?stopCurrentJobRuns=true", "");
        assertThat(running()).isEmpty();
    }

    @Test
    void asksForOffersOnlyWhileRunsWait() {
        assertThat(jobs.master().calls())
                .as("without jobs there is no framework")
                .isEmpty();
        create("report", "", "");
        jobs.pass(Duration.ofMinutes(1));
        assertThat(jobs.master().calls()).noneMatch(call -> call instanceof Call.Revive);
        jobs.send(201, "POST", "/v1/jobs/report/runs", "");
        jobs.pass(Duration.ofSeconds(1));
        assertThat(jobs.master().calls().stream()
                        .filter(call -> call instanceof Call.Revive || call instanceof Call.Suppress)
                        .map(call -> call.getClass().getSimpleName()))
                .containsExactly("Revive", "Suppress");
    }

    /** The run of 00:02 is active in the backup. That of 00:04 has finished since, and that of 00:06 still runs. */
    private MemoryDisk outdatedBackup() {
        create("report", ",\"restart\":{\"policy\":\"ON_FAILURE\"}", "\"cron\":\"*/2 * * * *\",\"missed\":\"ALL\"");
        jobs.pass(Duration.ofSeconds(125));
        MemoryDisk backup = jobs.backUp();
        for (int i = 0; i < 2; i++) {
            end(0, TaskState.TASK_FINISHED);
            jobs.pass(Duration.ofMinutes(2));
        }
        return backup;
    }

    @Test
    void aRestoreRepeatsNoTimeAndAdoptsTheActiveRun() {
        List<String> notes = jobs.restore(outdatedBackup(), false);

        assertThat(String.join("\n", notes))
                .contains(
                        "often-202601010002 is not known",
                        "up to often-202601010004",
                        "often-202601010006 was adopted");
        assertThat(running()).containsExactly("report_often-202601010006.1");
        assertThat(skipped("report")).singleElement().asString().contains("often-202601010004", "restored");
        end(0, TaskState.TASK_FINISHED);
        assertThat(jobs.get("/v1/jobs/report?embed=history")
                        .at("/history/successCount")
                        .asInt())
                .isEqualTo(1);
        jobs.failOver(Duration.ZERO);
        jobs.pass(Duration.ofMinutes(2));
        assertThat(running()).containsExactly("report_often-202601010008.1");
    }

    @Test
    void aRestoreRunsTheTimesAfterTheLastKnownRunIfAsked() {
        MemoryDisk backup = outdatedBackup();
        end(0, TaskState.TASK_FINISHED);

        assertThat(jobs.restore(backup, true)).isEmpty();

        assertThat(running()).containsExactlyInAnyOrder("report_often-202601010004.1", "report_often-202601010006.1");
    }
}
