package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands that take a file send, and what they refuse. */
class SubmissionCheckTest {
    private static final String RELEASES = "POST /slipway/v1/releases";
    private static final String APP = "id: /shop/web\ncmd: serve\n";
    private static final String CANARY =
            APP + "release: {strategy: canary, steps: [10:2m, 50:manual], timeout: 90s, keepOld: 1m}";

    private final FakeDoor door = new FakeDoor()
            .on(
                    "GET /v2/apps/shop/web",
                    200,
                    "{\"app\":{\"id\":\"/shop/web\",\"mem\":128.0,\"labels\":{\"HAPROXY_0_VHOST\":\"a\",\"HAPROXY_0_GROUP\":\"external\"}}}")
            .on("GET /v2/apps/old", 200, "{\"app\":{\"id\":\"/old\",\"cmd\":\"serve\"}}")
            .on("GET /v2/groups/shop", 200, "{\"id\":\"/shop\"}")
            .on("GET /v1/jobs/report", 200, "{\"id\":\"report\",\"schedules\":[{\"id\":\"n\",\"cron\":\"0 3 * * *\"}]}")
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
            deploy               | {id: /shop/web, cmd: serve, lables: {HAPROXY_0_VHOST: b}}  | did you mean
            deploy --dry-run     | {id: /shop/web, cmd: serve, host: a}                       | did you mean 'hosts'
            group update /shop   | {apps: [{id: web, labels: {HAPROXY_0_HOST: a}}]}           | did you mean
            app update /shop/web | {labels: {HAPROXY_0_HOST: a}}                              | did you mean
            job update report    | {run: {cmd: echo}, schedule: 0 4 * * *}                    | unknown field
            app update /shop/web | {image: b, mem: 1Gi}                                       | use 'slipway deploy -f'
            app update /shop/web | {hosts: a, labels: {a: b}}                                 | use 'slipway deploy -f'
            app update /shop/web | {mem: 64, port: 80}                                        | use 'slipway deploy -f'
            app update /shop/web | {env: {A: {fromSecret: a}}}                                | use 'slipway deploy -f'
            app update /shop/web | {mem: 64, release: {strategy: canary}}                     | use 'slipway deploy -f'
            app add              | {id: new, cmd: serve, release: {strategy: canary}}         | makes no release
            group update /shop   | {apps: [], release: {strategy: canary}}                    | makes no release
            app add              | {id: new, cmd: serve, port: 80}                            | gets a free port in $PORT0
            deploy               | {id: old, cmd: serve, release: v1}                         | call it x-release
            deploy               | {id: /shop/web, cmd: serve, hosts: a, tls: always}         | expected true or false
            deploy               | {id: /shop/db, cmd: serve, mem: 1Gi, TOKEN: {fromSecret: a}} | unknown field
            deploy               | {id: /shop/db, cmd: serve, mem: 1Gi, variables: {TOKEN: b}} | unknown field
            deploy               | {id: /shop/db, cmd: serve, health: /, interval: 30}         | unknown field
            group update /shop   | {apps: [{id: db, cmd: serve, mem: 1Gi, TOKEN: a}]}          | unknown field
            deploy               | {id: new, image: b, volume: data}                           | unknown field
            deploy               | {id: new, image: b, binds: ['data:/data']}                  | unknown field
            job add              | {id: new, run: {image: b}, volumes: ['data:/data']}         | unknown field
            deploy               | {id: new, containers: [{name: a, image: b, volumes: [a]}]}  | 'volumeMounts'
            deploy               | {id: new, image: b, volumes: ['./data:/data']}              | needs the long form
            deploy               | {id: new, image: b, volumes: ['data:/data:z']}              | expected ro, shared
            deploy               | {id: old, image: b, health: ok}                            | expected a path
            deploy               | {id: old, cmd: serve, mem: 1Gi, tls: true}                 | needs hosts
            deploy               | {id: old, image: b, release: {steps: [10]}}                | need the strategy
            deploy               | {id: /shop//web, cmd: serve}                               | is a variable empty?
            group add            | {id: /shop, groups: [{id: '', apps: [{id: a, cmd: b}]}]}   | is a variable empty?
            deploy               | {id: a, cmd: serve, dependencies: [/shop/]}                | is a variable empty?
            deploy               | {id: /shop/web, cmd: serve, memory: 64}                    | did you mean 'mem'
            """)
    void refusesWithTheLineBeforeAnythingChanges(String command, String file, String message) {
        CommandRun run = run(command, file);

        assertThat(run.err()).contains("standard input:2: ", message);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(door.asked).allMatch(request -> request.method().equals("GET"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cmd: serve                                     | image: {name: b}
            cmd: serve                                     | health: ok
            cmd: serve                                     | volumes: [{containerPath: a}]
            cmd: serve                                     | port: 80
            container: {docker: {image: b}}                | image: c
            cmd: serve                                     | tls: true
            cmd: serve                                     | hosts: a, tls: always
            cmd: serve                                     | image: b, hosts: a
            cmd: serve                                     | release: {name: v1}
            cmd: serve                                     | release: {steps: [build]}
            cmd: serve                                     | jdk: temurin, image: null
            cmd: serve, healthChecks: [{path: /a}]         | health: {url: /a}
            cmd: serve, portDefinitions: []                | health: /a
            cmd: serve, ports: [0]                         | image: b
            container: {docker: {image: b, network: HOST}} | port: 80
            groups: [{id: a, apps: [{id: b, cmd: serve}]}] | release: {name: v1}
            """)
    void aFileForMarathonWithAFieldThatIsNoValidShortFormIsRefused(String fields, String wrong) {
        CommandRun run = run("deploy", "{id: old, " + fields + ", " + wrong + "}");

        assertThat(run.err()).contains("standard input:2: ");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(door.bodies(RELEASES)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        volumes: ['data:data'] | "named":{"name":"data"
        hosts: b               | "HAPROXY_0_VHOST":"b"
        image: b               | "docker":{"image":"b"}
        image: b, port: 80     | "containerPort":80
        health: /a             | "path":"/a"
        """)
    void aValidFieldTakesEffectInANewAppAndInARunningOne(String fields, String sent) {
        for (String id : List.of("new", "old")) {
            assertThat(run("deploy", "{id: " + id + ", cmd: sleep 999, mem: 32, " + fields + "}")
                            .err())
                    .doesNotContain("warning");
        }

        assertThat(door.bodies(RELEASES))
                .hasSize(2)
                .allSatisfy(body -> assertThat(body).contains(sent));
    }

    @Test
    void theFileOrAnOptionChoosesWhatANewCommitDoes() {
        run("deploy", APP);
        run("deploy --strict", APP + "release: {onNewCommit: keep}");
        run("deploy --on-new-commit replace", APP + "release: {onNewCommit: keep}");

        assertThat(door.asked)
                .filteredOn(request -> request.method().equals("POST"))
                .map(request -> request.query().written())
                .containsExactly("?force=false", "?force=false&onNewCommit=keep", "?force=false&onNewCommit=replace");
    }

    @Test
    void thePolicyOfTheFileAppliesUnlessAnOptionSaysOtherwise() {
        run("deploy", CANARY);
        run("deploy --steps 5:1m --timeout 20s", CANARY);
        run("deploy --strategy rolling", CANARY);

        assertThat(door.bodies(RELEASES))
                .map(body -> Json.parse(body))
                .allMatch(sent -> sent.get("apps").items().get(0).get("release").isMissing()
                        && sent.get("autoRollback").flag(false)
                                != sent.get("strategy").text("").equals("rolling"))
                .map(sent -> sent.get("strategy").text("")
                        + sent.get("steps").items().stream()
                                .map(step -> step.get("weight"))
                                .toList() + sent.get("timeoutSeconds").number(0) + " "
                        + sent.get("keepOldSeconds").number(0))
                .containsExactly("canary[10, 50]90 60", "canary[5]20 60", "rolling[]90 0");
    }

    @Test
    void argumentsOfAnUpdateTakeUnits() {
        CommandRun.withInput(door, "", "app", "update", "/shop/web", "mem=1Gi");

        assertThat(door.asked)
                .filteredOn(request -> !request.method().equals("GET"))
                .flatMap(request -> door.bodies(request.method() + " /v2/apps/shop/web"))
                .containsExactly("{\"mem\":1024}");
    }

    @Test
    void tlsNeedsACertificateAtEdge() {
        door.on("GET /v2/apps", 200, "{\"apps\":[{\"id\":\"/edge\",\"env\":{\"EDGE_GROUP\":\"external\"}}]}")
                .on("GET /secrets/v1/secret/default/edge/certificates", 200, "{\"array\":[]}");
        String file = APP + "hosts: a\ntls: true";

        assertThat(run("deploy --strict", file).err()).contains("/edge has no certificate", "nothing was changed");
        assertThat(run("deploy", file).err()).contains("/edge has no certificate", "it has arrived");
    }
}
