package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectorTest {
    private static final String ALL = "/service/connect/connectors";

    private final FakeDoor door = new FakeDoor();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        door.close();
    }

    /** The connector itself runs, and its task has these states, one for each request. */
    private void states(String... states) {
        ArrayDeque<String> left = new ArrayDeque<>(List.of(states));
        door.on(
                "GET /service/connect/slipway/connectors",
                http -> HttpResponse.json(200, """
                [{"name":"a","type":"sink","connector":{"state":"RUNNING"},"tasks":[{"state":"%s",
                "trace":"x.y.Outer: gave up\\n\\tat x.Y\\nCaused by: x.Inner: wrong password"}]}]""".formatted(left.size() > 1 ? left.remove() : left.peek())));
    }

    private CommandRun run(String... words) {
        return CommandRun.of(
                door,
                Stream.concat(Stream.of("service", "connect", "connector"), Stream.of(words))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n=2\npassword=p",
                "{\"n\":2,\"password\":\"p\"}",
                "{\"name\":\"x\",\"config\":{\"n\":2,\"password\":\"p\"}}"
            })
    void aTaskThatFailsJustAfterItsStartFailsTheCommand(String file) throws IOException {
        door.on("POST " + ALL, 201, "{}");
        states("UNASSIGNED", "RUNNING", "RUNNING", "FAILED");

        CommandRun run = run(
                "create",
                "a",
                "-f",
                Files.writeString(folder.resolve("f"), file).toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("Inner: wrong password", "Kafka stores password as it is")
                .doesNotContain("at x.Y");
        assertThat(door.bodies("POST " + ALL))
                .containsExactly("{\"name\":\"a\",\"config\":{\"n\":\"2\",\"password\":\"p\",\"name\":\"a\"}}");
    }

    @Test
    void anUpdateKeepsOtherSettingsAndOutlastsARebalanceAndTheEarlierFailure() {
        door.on("GET " + ALL + "/a/config", 200, "{\"keep\":\"1\",\"drop\":\"2\"}");
        ArrayDeque<Integer> answers = new ArrayDeque<>(List.of(409, 200));
        door.on(
                "PUT " + ALL + "/a/config",
                http -> HttpResponse.json(answers.remove(), "{\"message\":\"a rebalance is expected\"}"));
        states(("FAILED ".repeat(15) + "RETRYING ".repeat(60) + "RUNNING").split(" "));

        assertThat(run("update", "a", "--config", "drop=").out()).contains("RUNNING", "1/1");
        assertThat(door.bodies("PUT " + ALL + "/a/config")).containsOnly("{\"keep\":\"1\",\"name\":\"a\"}");
    }

    @Test
    void anUnknownConnectorIsNotAnUnknownService() {
        door.on("GET " + ALL + "/b/config", 404, "{\"error_code\":404,\"message\":\"Connector b not found\"}");

        assertThat(run("describe", "b").err())
                .contains("Connector b not found; 'slipway service connect connector list'");
    }

    @Test
    void aResumedConnectorMayRecoverByItself() {
        door.on("PUT " + ALL + "/a/resume", 202, "{}");
        states(("PAUSED " + "RETRYING ".repeat(80) + "RUNNING").split(" "));
        assertThat(run("resume", "a").exitCode()).isZero();
        states("PAUSED", "RETRYING");
        assertThat(run("resume", "a").err()).contains("wrong password", "It tries again by itself");
    }

    @Test
    void aResetWarnsOfDeletedRowsBeforeItAsks() {
        states("RUNNING");
        CommandRun run = run("reset", "a");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("no record of rows that were deleted", "use --yes");
    }
}
