package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthTest {
    private static final String REPORT = "GET /system/health/v1/report";
    private static final String PROBLEMS = "GET /slipway/v1/problems";
    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void isOneLineWithoutErrors() {
        door.on(REPORT, 200, report(0, "leads"));
        CommandRun run = CommandRun.of(door, "health");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("""
            NODE      ROLE           HEALTH   HEALTHY UNITS
            10.0.0.1  master, leads  healthy  1 of 1
            """);
        assertThat(CommandRun.of(door, "health", "--units").out()).contains("10.0.0.1  slipway-log  healthy  leads");
    }

    @Test
    void reportsErrorsAndFails() {
        door.on(REPORT, 200, report(1, "no member leads"));
        CommandRun run = CommandRun.of(door, "health");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("10.0.0.1  slipway-log  unhealthy  no member leads");
        assertThat(run.err()).contains("1 of 1 nodes is unhealthy");
        assertThat(CommandRun.of(door, "health", "--json").out()).contains("\"Output\"");
    }

    @Test
    void onlyCriticalProblemsFail() {
        door.on(REPORT, 200, report(0, "leads")).on(PROBLEMS, 200, problems("critical"));
        CommandRun run = CommandRun.of(door, "health");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .contains(
                        "1 critical, 0 warnings",
                        "critical   shop.report: job-failed, for 5",
                        "its last run failed",
                        "next: slipway job log shop.report",
                        "Not checked  agent 10.0.0.2");
        assertThat(CommandRun.of(door, "health", "--json").out()).contains("\"Nodes\"", "job-failed");
        assertThat(CommandRun.of(door, "health", "--nodes").exitCode()).isZero();
    }

    @Test
    void warningsAreShownAndDoNotFail() {
        door.on(REPORT, 200, report(0, "leads"))
                .on(PROBLEMS, 200, problems("warning").replace("\"agent 10.0.0.2\"", ""));
        CommandRun run = CommandRun.of(door, "health");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("warning    shop.report");
    }

    private static HttpResponse stale(String body) {
        return new HttpResponse.Full(
                200, Headers.of("X-Slipway-Stale", "no leader"), body.getBytes(StandardCharsets.UTF_8));
    }

    private void cutOff() {
        door.on(REPORT, request -> stale(report(0, "follows")))
                .on(PROBLEMS, request -> stale("{\"problems\":[],\"unchecked\":[\"everything\"]}"));
    }

    @Test
    void whatWasNotCheckedIsNotFreeOfProblems() {
        cutOff();
        CommandRun run = CommandRun.of(door, "health");
        assertThat(run.out()).contains("Problems     unknown", "Not checked  everything");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(CommandRun.of(door, "health", "--json").exitCode()).isEqualTo(1);
    }

    @Test
    void asksTheOtherMastersIfOneIsCutOff() {
        cutOff();
        try (FakeDoor starting = new FakeDoor();
                FakeDoor leader = new FakeDoor()) {
            starting.on(REPORT, 503, "{}").on(PROBLEMS, 503, "{}");
            leader.on(REPORT, 200, report(0, "leads")).on(PROBLEMS, 200, problems("critical"));
            String two = door.url() + "," + starting.url();

            CommandRun run = CommandRun.of(Map.of(), "", "health", "--url", two + "," + leader.url());
            assertThat(run.out()).contains("shop.report: job-failed");
            assertThat(run.err()).doesNotContain("out of date");
            assertThat(CommandRun.of(Map.of(), "", "health", "--url", two).out())
                    .contains("Problems     unknown");
        }
    }

    private static String problems(String severity) {
        return """
            {"problems":[{"kind":"job-failed","severity":"%s","subject":"shop.report","cause":"its last run failed",
              "since":"2026-01-01T00:00:00Z","next":"slipway job log shop.report"}],
             "unchecked":["agent 10.0.0.2"],"at":"2026-01-01T00:05:00Z"}""".formatted(severity);
    }

    @Test
    void listsUnreachableNodes() {
        door.on("GET /mesos/slaves", 200, """
            {"slaves":[],
             "recovered_slaves":[{"id":"S1","hostname":"one","resources":{"cpus":2}}],
             "unreachable":[{"id":"S2","hostname":"two","resources":{"cpus":4}}]}\
            """);

        assertThat(CommandRun.of(door, "node", "list").out())
                .containsPattern("one +awaited +0/2 ")
                .containsPattern("two +unreachable +0/4 ");
    }

    @Test
    void showsSchedulerDecisions() {
        door.on("GET /system/events", 200, """
            {"events":[{"id":7,"time":"2026-01-01T00:00:00Z","kind":"agent-gone","agent":"S1","reason":"by an operator"}],
             "next":7}\
            """);
        CommandRun run = CommandRun.of(door, "events", "--kind", "agent-gone", "--limit", "3");

        assertThat(run.out()).isEqualTo("2026-01-01T00:00:00Z  agent-gone  agent=S1  reason=by an operator\n");
        assertThat(door.asked.get(door.asked.size() - 1).query().values().toString())
                .contains("limit=[3]", "kind=[agent-gone]");
        assertThat(CommandRun.of(door, "events", "--json").out())
                .startsWith("{\"id\":7,\"time\":\"2026-01-01T00:00:00Z\",\"kind\":\"agent-gone\"");
    }

    private static String report(int health, String output) {
        return """
            {"Units":{},"Nodes":{"10.0.0.1":{"Leader":true,"Role":"master","IP":"10.0.0.1","Host":"m1","Health":%d,
            "Output":{"slipway-log":"%s"},"MesosID":"",
            "Units":[{"UnitName":"slipway-log","Health":%d,"Title":"","Timestamp":"","PrettyName":""}]}},
            "UpdatedTime":"2026-01-01T00:00:00Z"}\
            """.formatted(health, output, health);
    }
}
