package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The option {@code --host}, and the short form in {@code x-slipway}. */
class ComposeShortFormTest {
    private final FakeDoor door = new FakeDoor();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        door.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        volums: ['data:/data']              | nearest supported name is 'volumes'
        port: 80, host: [a.test]            | nearest supported name is 'hosts'
        storage: fast                       | is unknown or not supported
        upgradeStrategy: {minimumHealth: 1} | minimumHealth
        """)
    void aMisspeltFieldDropsNothingThatRuns(String fields, String said) {
        door.on("GET /v2/apps", 200, """
            {"apps": [{"id": "/g/web", "labels": {"HAPROXY_0_VHOST": "a.test"},
              "container": {"volumes": [{"containerPath": "/data", "mode": "RW", "named": {"name": "data"}}]}}]}""");

        CommandRun run = CommandRun.withInput(
                door.on("GET /ping", 200, ""),
                "services:\n  web: {image: web, x-slipway: {" + fields + "}}",
                "import",
                "-",
                "--group",
                "/g");

        assertThat(run.err()).contains("standard input:2", said);
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void theLimitOfAPolicyFollowsItsMemory() {
        door.on("GET /ping", 200, "")
                .on("GET /system/v1/policies/effective", 200, "{\"enforce\": true, \"confined\": true}");

        CommandRun run = CommandRun.withInput(
                door, "services:\n  web: {image: web, x-slipway: {mem: 64Mi}}", "import", "-", "--group", "/g");

        assertThat(run.err()).contains("so it gets 256 MiB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --host a.test | ports: ['222:22', '3000:3000']                              | HAPROXY_1_VHOST:a.test             | HAPROXY_1_PORT:3000
        --host a.test | ports: ['5230:5230']                                        | HAPROXY_0_PORT:0                   | warning
        --host a.test | ports: ['8080:8080'], x-slipway: {tls: true}                | HAPROXY_0_REDIRECT_TO_HTTPS:true   | warning
        --host a.test | ports: ['3000:3000', '8080:8080']                           | would have no effect: several      | a.test
        --host a.test | expose: ['80']                                              | would have no effect: no port      | a.test
        --group /g    | ports: ['80:80'], x-slipway: {hosts: [b.test], tls: true}   | HAPROXY_0_VHOST:b.test             | warning
        --group /g    | x-slipway: {hosts: b.test, port: 9000}                      | containerPort:9000                 | warning
        --group /g    | ports: ['1:1', '2:2'], x-slipway: {hosts: b.test}           | c.yaml:2: the service has the ports | HAPROXY
        --group /g    | ports: ['222:22', '81:80'], x-slipway: {health: /up}        | portIndex:1                        | warning
        --group /g    | x-slipway: {mem: 1Gi, env: {A: {fromSecret: g/a}}}          | source:g/a                         | 1Gi
        --group /g    | x-slipway: {volumes: ['data:/data'], drainDelay: 1m}        | SLIPWAY_DRAIN_DELAY:60             | warning
        --group /g    | x-slipway: {volumes: [data]}                                | c.yaml:2: x-slipway/volumes(0): got | HAPROXY
        --group /g    | x-slipwy: {hosts: b.test}                                   | did you mean 'x-slipway'           | HAPROXY
        --group /g    | x-slipway: {tls: true}                                      | has no effect without              | HTTPS
        """)
    void hasAnEffectOrSaysWhyNot(String option, String fields, String present, String absent) throws IOException {
        Path file = Files.writeString(folder.resolve("c.yaml"), "services:\n  web: {image: web, " + fields + "}\n");

        CommandRun run = CommandRun.of(door, ("import --container-network " + file + " " + option).split(" "));

        assertThat(run.out().replaceAll("[\"\\s]", "") + run.err())
                .contains(present)
                .doesNotContain(absent);
    }
}
