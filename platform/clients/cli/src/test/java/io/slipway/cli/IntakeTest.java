package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands that take a file send, and what they refuse. */
class IntakeTest {
    private static final String RELEASES = "POST /slipway/v1/releases";
    private static final String APP = "id: /shop/web\ncmd: serve\n";
    private static final String CANARY =
            APP + "release: {strategy: canary, steps: [10:2m, 50:manual], timeout: 90s, keepOld: 1m}";

    private final FakeDoor door = new FakeDoor()
            .on(
                    "GET /v2/apps/shop/web",
                    200,
                    "{\"app\":{\"id\":\"/shop/web\",\"mem\":128.0,\"labels\":{\"HAPROXY_0_VHOST\":\"a\"}}}")
            .on("GET /v2/groups/shop", 200, "{\"id\":\"/shop\"}")
            .on("GET /v1/jobs/report", 200, "{\"id\":\"report\",\"schedules\":[{\"id\":\"n\",\"cron\":\"0 3 * * *\"}]}")
            .on("GET /secrets/v1/secret/default/shop/db", 200, "{\"secrets\":[]}")
            .on(RELEASES, 403, "{\"message\":\"it has arrived\"}");

    @AfterEach
    void close() {
        door.close();
    }

    private CommandRun run(String command, String file) {
        return CommandRun.withInput(door, "---\n" + file, (command + " -f -").split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deploy               | {id: /shop/web, cmd: serve, lables: {HAPROXY_0_VHOST: b}}  | /shop/web would lose
            deploy --dry-run     | {id: /shop/web, cmd: serve, host: a}                       | did you mean 'hosts'
            group update /shop   | {apps: [{id: web, labels: {HAPROXY_0_HOST: a}}]}           | /shop/web would lose
            app update /shop/web | {labels: {HAPROXY_0_HOST: a}}                              | /shop/web would lose
            job update report    | {run: {cmd: echo}, schedule: 0 4 * * *}                    | report would lose
            app update /shop/web | {image: b}                                                 | use 'slipway deploy -f'
            deploy --strict      | {id: /shop/web, cmd: serve, memory: 64}                    | did you mean 'mem'
            job add --strict     | {id: a, run: {cmd: echo, env: {A: {fromSecret: shop/db}}}} | no secret shop/db
            app add --strict     | {id: a, cmd: serve, labels: {HAPROXY_GROUP: externl}}      | expected external
            """)
    void refusesWithTheLineBeforeAnythingChanges(String command, String file, String message) {
        CommandRun run = run(command, file);

        assertThat(run.err()).contains("standard input:2: ", message);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(door.asked).allMatch(request -> request.method().equals("GET"));
    }

    @Test
    void aMisspellingThatDropsNothingReachesTheClusterAndIsNoChange() {
        CommandRun run = run("deploy", APP + "memory: 64");

        assertThat(door.bodies(RELEASES)).singleElement().asString().contains("\"memory\":64");
        assertThat(run.out() + run.err()).contains("/shop/web: cmd").doesNotContain("memory none");
    }

    @Test
    void thePolicyOfTheFileAppliesUnlessAnOptionSaysOtherwise() {
        run("deploy", CANARY);
        run("deploy --steps 5:1m --timeout 20s", CANARY);
        run("deploy --strategy rolling", CANARY);

        assertThat(door.bodies(RELEASES))
                .map(body -> Json.parse(body))
                .allMatch(sent -> sent.get("apps").items().get(0).get("release").isMissing()
                        && sent.get("autoRollback").flag(false))
                .map(sent -> sent.get("strategy").text("")
                        + sent.get("steps").items().stream()
                                .map(step -> step.get("weight"))
                                .toList() + sent.get("timeoutSeconds").number(0) + " "
                        + sent.get("keepOldSeconds").number(0))
                .containsExactly("canary[10, 50]90 60", "canary[5]20 60", "rolling[]90 0");
    }
}
