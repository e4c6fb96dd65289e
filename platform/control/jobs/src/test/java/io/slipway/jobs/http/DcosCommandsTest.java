package io.slipway.jobs.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.jobs.JobsFixture;
import io.slipway.mesosapi.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * The requests of {@code dcos job}, in the form in which it sends them, and the types of the fields that it reads. It
 * fails if a field has another type. Null and missing fields are fine.
 *
 * @see <a href="https://github.com/dcos/dcos-core-cli">dcos-core-cli</a>, packages metronome and cmd/job
 */
class DcosCommandsTest {
    private static final String JOBS = "/service/metronome/v1/jobs";

    private static final Predicate<JsonNode> TEXT = JsonNode::isTextual;
    private static final Predicate<JsonNode> WHOLE = DcosCommandsTest::isWhole;
    private static final Predicate<JsonNode> NUMBER = JsonNode::isNumber;
    private static final Predicate<JsonNode> FLAG = JsonNode::isBoolean;
    private static final Predicate<JsonNode> TEXTS = list(TEXT);
    private static final Predicate<JsonNode> MAP = JsonNode::isObject;

    private static final Predicate<JsonNode> TASK =
            object(Map.of("id", TEXT, "status", TEXT, "startedAt", TEXT, "completedAt", TEXT));
    private static final Predicate<JsonNode> ACTIVE_RUN = object(Map.of(
            "id", TEXT, "jobId", TEXT, "status", TEXT, "createdAt", TEXT, "completedAt", TEXT, "tasks", list(TASK)));
    private static final Predicate<JsonNode> ENDED_RUN =
            object(Map.of("id", TEXT, "createdAt", TEXT, "finishedAt", TEXT, "tasks", TEXTS));
    private static final Predicate<JsonNode> SUMMARY =
            object(Map.of("successCount", WHOLE, "failureCount", WHOLE, "lastSuccessAt", TEXT, "lastFailureAt", TEXT));
    private static final Predicate<JsonNode> HISTORY = SUMMARY.and(
            object(Map.of("successfulFinishedRuns", list(ENDED_RUN), "failedFinishedRuns", list(ENDED_RUN))));
    private static final Predicate<JsonNode> SCHEDULE = object(Map.of(
            "id",
            TEXT,
            "cron",
            TEXT,
            "timezone",
            TEXT,
            "startingDeadlineSeconds",
            WHOLE,
            "concurrencyPolicy",
            TEXT,
            "enabled",
            FLAG,
            "nextRunAt",
            TEXT));
    private static final Predicate<JsonNode> ARTIFACT =
            object(Map.of("uri", TEXT, "executable", FLAG, "extract", FLAG, "cache", FLAG));
    private static final Predicate<JsonNode> PLACEMENT =
            object(Map.of("constraints", list(object(Map.of("attribute", TEXT, "operator", TEXT, "value", TEXT)))));
    private static final Predicate<JsonNode> RUN = object(Map.of(
                    "args",
                    TEXTS,
                    "cmd",
                    TEXT,
                    "cpus",
                    NUMBER,
                    "gpus",
                    NUMBER,
                    "disk",
                    WHOLE,
                    "mem",
                    WHOLE,
                    "env",
                    MAP,
                    "secrets",
                    MAP,
                    "user",
                    TEXT,
                    "maxLaunchDelay",
                    WHOLE))
            .and(object(Map.of(
                    "artifacts",
                    list(ARTIFACT),
                    "placement",
                    PLACEMENT,
                    "taskKillGracePeriodSeconds",
                    NUMBER,
                    "restart",
                    object(Map.of("policy", TEXT, "activeDeadlineSeconds", WHOLE)))));
    private static final Predicate<JsonNode> JOB = object(Map.of(
            "id",
            TEXT,
            "description",
            TEXT,
            "labels",
            MAP,
            "run",
            RUN,
            "activeRuns",
            list(ACTIVE_RUN),
            "historySummary",
            SUMMARY,
            "history",
            HISTORY,
            "schedules",
            list(SCHEDULE)));

    private final JobsFixture jobs = new JobsFixture();

    private static boolean isWhole(JsonNode value) {
        return value.isNumber() && value.toString().matches("-?[0-9]+");
    }

    private static Predicate<JsonNode> list(Predicate<JsonNode> element) {
        return value -> {
            boolean all = value.isArray();
            for (JsonNode one : value) {
                all &= element.test(one);
            }
            return all;
        };
    }

    private static Predicate<JsonNode> object(Map<String, Predicate<JsonNode>> fields) {
        return value -> value.isObject()
                && fields.entrySet().stream()
                        .allMatch(field -> !value.hasNonNull(field.getKey())
                                || field.getValue().test(value.get(field.getKey())));
    }

    private JsonNode send(int status, String method, String path, String body, Predicate<JsonNode> type) {
        JsonNode answer = jobs.send(status, method, path.replace("/service/metronome", ""), body);
        assertThat(type.test(answer))
                .as(method + " " + path + " answers " + answer)
                .isTrue();
        return answer;
    }

    /** {@code dcos job add}, with a file that has all the fields that it knows. It sends the schedule separately. */
    private void add() {
        String job = """
            {"id":"reports.daily","description":"A report","labels":{"team":"a"},"run":{
              "artifacts":[{"uri":"https://example.com/report.sh","executable":true,"extract":false,"cache":false}],
              "cmd":"./report.sh","cpus":0.1,"gpus":0,"disk":0,"env":{"A":"b"},"maxLaunchDelay":60,"mem":32,
              "placement":{"constraints":[{"attribute":"hostname","operator":"LIKE","value":"node-.*"}]},
              "taskKillGracePeriodSeconds":0,"user":"root","restart":{"policy":"ON_FAILURE","activeDeadlineSeconds":60}}}
            """;
        send(201, "POST", JOBS, job, JOB);
        String schedule = """
            {"id":"nightly","cron":"0 2 * * *","timeZone":"Europe/Berlin","startingDeadlineSeconds":60,
             "concurrencyPolicy":"","enabled":true,"nextRunAt":""}
            """;
        send(201, "POST", JOBS + "/reports.daily/schedules", schedule, SCHEDULE);
    }

    @Test
    void addUpdateShowAndRemove() {
        add();
        String smallest =
                "{\"id\":\"reports.daily\",\"description\":\"\",\"run\":{\"cmd\":\"true\",\"cpus\":0.2,\"gpus\":0,"
                        + "\"disk\":0,\"mem\":64,\"taskKillGracePeriodSeconds\":0}}";
        send(200, "PUT", JOBS + "/reports.daily", smallest, JOB);
        assertThat(send(200, "GET", JOBS + "/reports.daily", "", JOB)
                        .path("run")
                        .path("mem")
                        .asInt())
                .isEqualTo(64);
        send(200, "DELETE", JOBS + "/reports.daily", "", value -> true);
        assertThat(send(404, "GET", JOBS + "/reports.daily", "", MAP)
                        .path("message")
                        .isTextual())
                .isTrue();
    }

    @Test
    void scheduleShowUpdateAndRemove() {
        add();
        String path = JOBS + "/reports.daily/schedules";
        assertThat(send(200, "GET", path, "", list(SCHEDULE))).hasSize(1);
        String changed =
                "{\"id\":\"nightly\",\"cron\":\"0 3 * * *\",\"concurrencyPolicy\":\"FORBID\",\"enabled\":false,"
                        + "\"nextRunAt\":\"\"}";
        assertThat(send(200, "PUT", path + "/nightly", changed, SCHEDULE)
                        .path("cron")
                        .asText())
                .isEqualTo("0 3 * * *");
        send(200, "DELETE", path + "/nightly", "", value -> true);
        send(404, "DELETE", path + "/nightly", "", MAP);
    }

    @Test
    void runShowRunsKillHistoryAndList() {
        add();
        String list = JOBS + "?embed=activeRuns&embed=schedules&embed=historySummary";
        assertThat(send(200, "GET", list, "", list(JOB)).get(0).has("activeRuns"))
                .as("any value is shown as Running")
                .isFalse();

        String first = run();
        assertThat(send(200, "GET", list, "", list(JOB)).get(0).path("activeRuns"))
                .hasSize(1);
        assertThat(send(200, "GET", JOBS + "/reports.daily/runs", "", list(ACTIVE_RUN)))
                .hasSize(1);
        send(200, "GET", JOBS + "/reports.daily/runs/" + first, "", ACTIVE_RUN);
        send(409, "DELETE", JOBS + "/reports.daily", "", MAP);
        send(200, "POST", JOBS + "/reports.daily/runs/" + first + "/actions/stop", "", value -> true);
        String second = run();
        jobs.master().end(jobs.master().running().get(0).taskId(), TaskState.TASK_FINISHED, "");

        String history = JOBS + "/reports.daily?embed=activeRuns&embed=history&embed=schedules";
        JsonNode ended = send(200, "GET", history, "", JOB).path("history");
        assertThat(ended.path("successfulFinishedRuns").findValuesAsText("id")).isEqualTo(List.of(second));
        assertThat(ended.path("failedFinishedRuns").findValuesAsText("id")).isEqualTo(List.of(first));
        run();
        send(200, "DELETE", JOBS + "/reports.daily?stopCurrentJobRuns=true", "", value -> true);
    }

    private String run() {
        String id = send(201, "POST", JOBS + "/reports.daily/runs", "", ACTIVE_RUN)
                .path("id")
                .asText();
        jobs.pass(Duration.ofSeconds(10));
        return id;
    }

    @Test
    void queue() {
        send(200, "GET", "/service/metronome/v1/queue", "", list(value -> true));
        jobs.send(201, "POST", "/v1/jobs", "{\"id\":\"big\",\"run\":{\"cmd\":\"true\",\"cpus\":64,\"mem\":32}}");
        jobs.send(201, "POST", "/v1/jobs/big/runs", "");
        Predicate<JsonNode> queued = object(Map.of("jobId", TEXT, "runs", list(object(Map.of("runId", TEXT)))));
        JsonNode waiting = send(200, "GET", "/service/metronome/v1/queue", "", list(queued));
        assertThat(waiting.findValuesAsText("jobId")).containsExactly("big");
        assertThat(waiting.findValues("runId")).hasSize(1);
    }
}
