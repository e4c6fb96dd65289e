package io.slipway.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Intervals, backfill, time limits and the concurrency policy of a job. */
class IntervalsAndLimitsTest {
    private static final String RUN = "'run':{'cmd':'true','cpus':0.1,'mem':32";
    private static final String START = "SLIPWAY_JOB_INTERVAL_START";

    private final JobsFixture jobs = new JobsFixture();

    private JsonNode post(int status, String path, String body) {
        JsonNode answer = jobs.send(status, "POST", path, body.replace('\'', '"'));
        jobs.pass(Duration.ofSeconds(2));
        return answer;
    }

    private void pipeline(String cron, String policy) {
        post(
                201,
                "/v0/scheduled-jobs",
                "{'id':'extract'," + RUN + "},'schedules':[{'id':'at','cron':'" + cron + "'}]}");
        post(
                201,
                "/v1/jobs",
                "{'id':'load'," + RUN + "},'dependencies':[{'id':'extract'}],'concurrencyPolicy':'" + policy + "'}");
    }

    private Stream<TaskInfo> tasks(String job) {
        return jobs.master().running().stream().filter(task -> task.name().equals(job));
    }

    private List<String> values(String job, String variable) {
        return tasks(job)
                .map(task -> task.command().environment().get(variable))
                .toList();
    }

    private void finish(String job) {
        tasks(job).toList().forEach(task -> jobs.master().end(task.taskId(), TaskState.TASK_FINISHED, ""));
        jobs.pass(Duration.ofSeconds(7));
    }

    @ParameterizedTest
    @CsvSource({"ALLOW, 01 02 03, ''", "FORBID, 01, ''", "QUEUE, 01, 02", "REPLACE, 03, ''"})
    void aJobAfterAnotherInheritsTheIntervalAndObeysItsPolicy(String policy, String active, String next) {
        pipeline("0 * * * *", policy);
        for (int hour = 1; hour <= 3; hour++) {
            jobs.pass(Duration.ofHours(1));
            finish("extract");
        }
        assertThat(hours()).isEqualTo(active);
        jobs.failOver(Duration.ofSeconds(1));
        jobs.pass(Duration.ofSeconds(5));
        finish("load");
        assertThat(hours()).isEqualTo(next);
    }

    private String hours() {
        return values("load", "SLIPWAY_JOB_NOMINAL").stream()
                .map(time -> time.replace("2026-01-01T", "").replace(":00:00.000Z", ""))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private List<String> intervals(String job) {
        return tasks(job)
                .map(task -> task.command().environment())
                .map(env -> env.get(START).substring(8, 16) + " "
                        + env.get("SLIPWAY_JOB_INTERVAL_END").substring(8, 16))
                .toList();
    }

    /** Five hours have more times than are recorded. */
    @ParameterizedTest
    @CsvSource({"3, 01T00:04", "300, 01T05:01"})
    void theRunAfterAnOutageCoversIt(int minutes, String end) {
        post(
                201,
                "/v0/scheduled-jobs",
                "{'id':'a'," + RUN + "},'schedules':[{'id':'at','cron':'* * * * *','missed':'SKIP'}]}");
        jobs.pass(Duration.ofMinutes(1));
        assertThat(intervals("a")).containsExactly("01T00:00 01T00:01");
        finish("a");
        jobs.failOver(Duration.ofMinutes(minutes));
        jobs.pass(Duration.ofSeconds(10));
        assertThat(intervals("a")).containsExactly("01T00:01 " + end);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'schedules':[{'id':'at','cron':'0 * * * *','concurrencyPolicy':'FORBID'}]",
                "'concurrencyPolicy':'FORBID','schedules':[{'id':'at','cron':'0 * * * *'}]"
            })
    void theRunAfterForbiddenOnesCoversThemOnce(String schedule) {
        post(201, "/v0/scheduled-jobs", "{'id':'a'," + RUN + "}," + schedule + "}");
        for (int hour = 1; hour <= 3; hour++) {
            jobs.pass(Duration.ofHours(1));
        }
        for (String next : List.of("01T01:00 01T04:00", "01T04:00 01T05:00")) {
            finish("a");
            jobs.pass(Duration.ofHours(1));
            assertThat(intervals("a")).containsExactly(next);
        }
    }

    @Test
    void aJobAfterAnotherCoversWhatItHasSkipped() {
        pipeline("0 * * * *", "FORBID");
        for (int hour = 1; hour <= 3; hour++) {
            jobs.pass(Duration.ofHours(1));
            finish("extract");
        }
        for (String next : List.of("01T01:00 01T04:00", "01T04:00 01T05:00")) {
            finish("load");
            jobs.pass(Duration.ofHours(1));
            finish("extract");
            assertThat(intervals("load")).containsExactly(next);
        }
    }

    @ParameterizedTest
    @CsvSource({"0 * * * *, 01T03:00", "30 2 * * *, 01T02:30"})
    void aPauseOrOtherTimesLeaveNoGap(String cron, String end) {
        pipeline("0 * * * *", "ALLOW");
        jobs.pass(Duration.ofHours(1));
        finish("extract");
        jobs.send(200, "PUT", "/v1/jobs/extract/schedules/at", "{\"cron\":\"0 * * * *\",\"enabled\":false}");
        jobs.pass(Duration.ofMinutes(80));
        jobs.send(200, "PUT", "/v1/jobs/extract/schedules/at", "{\"cron\":\"" + cron + "\"}");
        jobs.pass(Duration.ofMinutes(cron.startsWith("0") ? 41 : 11));
        assertThat(intervals("extract")).containsExactly("01T01:00 " + end);
    }

    @Test
    void backfillsOneIntervalAfterTheOther() {
        pipeline("0 0 * * *", "QUEUE");
        assertThat(post(
                        201,
                        "/v1/jobs/extract/backfill",
                        "{'from':'2025-12-01T00:00:00Z','to':'2025-12-04T00:00:00Z'}"))
                .hasSize(3);
        for (int day = 1; day <= 3; day++) {
            assertThat(values("extract", START)).containsExactly("2025-12-0" + day + "T00:00:00.000Z");
            finish("extract");
            assertThat(values("load", START)).containsExactly("2025-12-0" + day + "T00:00:00.000Z");
            finish("load");
        }
        assertThat(jobs.master().running()).isEmpty();
        assertThat(jobs.get("/v1/jobs/extract/schedules/at").path("nextRunAt").asText())
                .startsWith("2026-01-02");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "extract/backfill | {} | is missing",
                "extract/backfill | {'from':'2000-01-01T00:00:00Z'} | more than 1000 times",
                "extract/backfill | {'from':'2030-01-01T00:00:00Z'} | has no times",
                "load/backfill | {'from':'2025-12-01T00:00:00Z'} | has no schedule",
                "load/runs | {'from':'yesterday'} | expected a time such as",
                "load/runs | {'from':'2025-12-02T00:00:00Z','to':'2025-12-01T00:00:00Z'} | expected a time after",
                "load/runs | {'env':{'A':{'secret':'x'}}} | expected a text"
            })
    void refusesWhatCannotRun(String path, String body, String message) {
        pipeline("0 0 * * *", "ALLOW");
        assertThat(post(422, "/v1/jobs/" + path, body).toString()).contains(message);
        assertThat(jobs.master().running()).isEmpty();
    }

    @Test
    void aRunOnRequestTakesAnIntervalAndVariables() {
        pipeline("0 0 * * *", "FORBID");
        post(
                201,
                "/v1/jobs/load/runs",
                "{'from':'2025-12-01T01:00:00+0100','to':'2025-12-02T00:00:00Z','env':{'REGION':'eu'}}");
        assertThat(values("load", START)).containsExactly("2025-12-01T00:00:00.000Z");
        assertThat(values("load", "REGION")).containsExactly("eu");
        assertThat(post(409, "/v1/jobs/load/runs", "null").toString()).contains("FORBID");
    }

    @Test
    void stopsARunAtItsTimeLimitAndDoesNotRestartIt() {
        String job = "{'id':'slow'," + RUN + ",'restart':{'policy':'ON_FAILURE'}";
        post(201, "/v1/jobs", job + ",'timeoutSeconds':20},'concurrencyPolicy':'QUEUE'}");
        JsonNode byMetronome = jobs.send(200, "PUT", "/v1/jobs/slow", (job + "}}").replace('\'', '"'));
        assertThat(byMetronome.path("concurrencyPolicy").asText()).isEqualTo("QUEUE");
        String run = post(201, "/v1/jobs/slow/runs", "").path("id").asText();
        jobs.failOver(Duration.ofSeconds(10));
        jobs.pass(Duration.ofSeconds(5));
        assertThat(jobs.master().running()).hasSize(1);
        jobs.pass(Duration.ofSeconds(15));
        assertThat(jobs.master().running()).isEmpty();
        assertThat(jobs.get("/v1/jobs/slow/runs/" + run).toString())
                .contains("FAILED", "it took longer than its timeoutSeconds of 20");
    }
}
