package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands, with a fake that responds as the agent pool's API is specified. */
class CiTest {
    private static final String STATUS = """
        {"controllers":[
          {"name":"jenkins","url":"http://j/service/jenkins","reachable":true,"contacted":true,"problem":null,"queue":[
            {"id":7,"job":"build","label":"linux && jdk17","since":"2025-12-31T23:59:50.000Z","why":"Waiting for next
         available executor","buildable":true,"served_by":"linux","reason":null},
            {"id":8,"job":"train","label":"gpu","since":"2025-12-31T23:58:00.000Z","why":"There are no nodes",
             "buildable":true,"served_by":null,"reason":"no template has the label 'gpu'"}]},
          {"name":"old","url":"http://old","reachable":false,"contacted":true,"problem":"connection refused","queue":[]}],
         "templates":[{"name":"linux","labels":["linux","jdk17"],"cpus":1.0,"mem":1024,"disk":0,"minimum":0,
           "maximum":20,"idle_minutes":5,"one_shot":false,"running":2,"problem":null}],
         "agents":[
          {"name":"slipway-linux-1a2b","controller":"jenkins","template":"linux","state":"busy",
           "since":"2025-12-31T23:59:00.000Z","task":"t1","node":"node-1","problem":null,"job":"build #12"},
          {"name":"slipway-linux-3c4d","controller":"jenkins","template":"linux","state":"starting",
           "since":"2025-12-31T23:59:59.000Z","task":"t2","node":null,"problem":null,"job":null}],
         "waits":{"linux && jdk17":{"count":40,"p50_seconds":1.2,"p95_seconds":1.9}},
         "jobs":[{"job":"lint","builds":2,"cpu_seconds":3.0},{"job":"build","builds":12,"cpu_seconds":340.5}]}
        """.replace("next\n available", "next available");

    private final FakeDoor door = new FakeDoor().on("GET /service/jenkins-agents/v1/status", 200, STATUS);

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsQueuedBuildsWithTheReason() {
        assertThat(CommandRun.of(door, "ci", "status").out()).isEqualTo("""
            Controller jenkins at http://j/service/jenkins: 2 builds in the queue
            Controller old at http://old does not respond: connection refused

            QUEUED BUILD  JOB    LABEL           WAITING  REASON
            7             build  linux && jdk17  10 s     Waiting for next available executor
            8             train  gpu             2 min    no template has the label 'gpu'

            TEMPLATE  LABELS       SIZE          RUNNING  MIN  MAX  PROBLEM
            linux     linux jdk17  1 CPU, 1 GiB  2        0    20

            LABEL           BUILDS  MEDIAN WAIT  P95 WAIT
            linux && jdk17  40      1.2 s        1.9 s

            2 agents: 1 busy, 1 starting. 'slipway ci agents' lists them.
            """);
    }

    @Test
    void doesNotReportAFailureBeforeThePoolHasContactedAController() {
        door.on("GET /service/new/v1/status", 200, """
            {"controllers":[
              {"name":"a","url":"http://a","reachable":false,"problem":"not contacted yet","contacted":false},
              {"name":"b","url":null,"reachable":false,"problem":"not contacted yet","contacted":false},
              {"name":"c","url":"http://c","reachable":false,"problem":"401","contacted":true}]}
            """);

        assertThat(CommandRun.of(door, "ci", "status", "--service", "new").out())
                .startsWith("""
            Controller a at http://a: not contacted yet
            Controller b: not contacted yet
            Controller c at http://c does not respond: 401
            """);
    }

    @Test
    void showsAgentsAndTheCpuTimeOfJobs() {
        assertThat(CommandRun.of(door, "ci", "agents").out()).isEqualTo("""
            AGENT               CONTROLLER  TEMPLATE  STATE     DURATION  NODE
            slipway-linux-1a2b  jenkins     linux     busy      60 s      node-1  build #12
            slipway-linux-3c4d  jenkins     linux     starting  1 s       -
            """);
        assertThat(CommandRun.of(door, "ci", "jobs").out()).isEqualTo("""
            JOB    BUILDS  CPU SECONDS  PER BUILD
            build  12      340.5        28.4
            lint   2       3            1.5
            """);
    }

    @Test
    void scalesTheAgentsOfATemplate() {
        door.on("PUT /service/jenkins-agents/v1/templates/linux", 200, "{\"minimum\":2,\"maximum\":30}");

        CommandRun run = CommandRun.of(door, "ci", "scale", "linux", "--min", "2", "--max", "30");

        assertThat(run.out()).isEqualTo("Template linux has at least 2 and at most 30 agents.\n");
        assertThat(door.bodies("PUT /service/jenkins-agents/v1/templates/linux"))
                .containsExactly("{\"minimum\":2,\"maximum\":30}");
        assertThat(CommandRun.of(door, "ci", "scale", "linux").exitCode()).isEqualTo(2);
    }

    @Test
    void showsTheEndOfAnAgentsLog() {
        door.on("GET /service/jenkins-agents/v1/agents/a/log", http -> {
            byte[] log = "connecting\nConnected\n".getBytes(StandardCharsets.UTF_8);
            int offset = Integer.parseInt(http.query().first("offset").orElseThrow());
            int end = Math.min(log.length, offset + 8);
            return new HttpResponse.Full(
                    200, Headers.of("Content-Type", "text/plain"), java.util.Arrays.copyOfRange(log, offset, end));
        });

        assertThat(CommandRun.of(door, "ci", "logs", "a", "-n", "1").out()).isEqualTo("Connected\n");
    }

    @Test
    void explainsHowToInstallThePool() {
        CommandRun run = CommandRun.of(door, "ci", "status", "--service", "other");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("no pool of build agents 'other'").contains("slipway package install");
    }

    @Test
    void reportsARestartingPool() {
        door.on(
                        "GET /v2/apps",
                        200,
                        "{\"apps\":[{\"id\":\"/jenkins-agents\",\"labels\":{\"DCOS_SERVICE_NAME\":\"jenkins-agents\"}}]}")
                .on(
                        "GET /service/jenkins-agents/v1/status",
                        http -> HttpResponse.text(404, "404 Not Found: service not found."));
        CommandRun run = CommandRun.of(door, "ci", "status");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("is installed but does not respond", "slipway app list");
    }
}
