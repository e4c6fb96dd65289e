package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The command {@code log} with a cluster that knows the times of lines. */
class OutputTest {
    private static final String TASK = "web.instance-5e5c1a2b-0000._app.1";

    private final FakeDoor door = new FakeDoor();
    private final List<Json> gaps = new CopyOnWriteArrayList<>();

    OutputTest() {
        door.on(
                "GET /v2/apps/web",
                200,
                "{\"app\":{\"id\":\"/web\",\"tasks\":[{\"id\":\"" + TASK + "\",\"slaveId\":\"a\"}]}}");
        door.on("GET /slipway/v1/logs", request -> {
            List<Json> lines = Stream.of(
                            line(1, "stdout", "starting"), line(2, "stderr", "FATAL"), line(3, "stdout", "bye"))
                    .filter(line -> line.get("stream")
                            .text("")
                            .contains(request.query().first("stream").orElse("")))
                    .toList();
            return HttpResponse.json(
                    200,
                    Json.object()
                            .with("lines", Json.array(lines))
                            .with("tasks", 1)
                            .with("unsearched", Json.array(gaps))
                            .toString());
        });
    }

    @AfterEach
    void close() {
        door.close();
    }

    private static Json line(int second, String stream, String text) {
        return Json.object()
                .with("time", "2026-06-01T12:00:0" + second + "Z")
                .with("task", TASK)
                .with("stream", stream)
                .with("text", text);
    }

    private CommandRun log(String... options) {
        return CommandRun.of(
                door,
                Stream.concat(Stream.of("app", "log", "web"), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void showsErrorsByDefaultAndKeepsStandardOutputAsScriptsKnowIt() {
        assertThat(log().out()).isEqualTo("starting\nbye\n");
        assertThat(log().err()).isEqualTo("FATAL\n");
        assertThat(log("--stderr").out()).isEqualTo("FATAL\n");
        assertThat(log("--stdout").err()).isEmpty();
        Json task = Json.parse(log("--json").out()).items().get(0);
        assertThat(task.get("lines").texts()).containsExactly("starting", "bye");
        assertThat(task.get("entries").items()).hasSize(3);
    }

    @Test
    void mergesTheStreamsByTime() {
        assertThat(log("--times").out())
                .matches("\\S+:01.000\\S+  stdout \\| starting\n\\S+  stderr \\| FATAL\n\\S+  stdout \\| bye\n");
    }

    @Test
    void aSearchFailsAfterItsLinesIfAnAgentWasNotSearched() {
        gaps.add(Json.object().with("node", "n1").with("cause", "deleted").with("message", "rotated away"));
        assertThat(log("--since", "2026-06-01T14:00+02:00", "--task", "5e5c1a2b.1")
                        .exitCode())
                .isZero();
        Query query = door.asked.get(door.asked.size() - 1).query();
        assertThat(query.first("since")).contains("2026-06-01T12:00:00Z");
        assertThat(query.first("task")).contains("web.instance-5e5c1a2b");
        gaps.add(Json.object().with("node", "n2").with("cause", "unreachable").with("message", "no answer"));
        CommandRun run = log("--grep", "A");
        assertThat(run.out()).contains(" 5e5c1a2b.1 stderr | FATAL\n");
        assertThat(run.err()).contains("not searched on n1: rotated away", "not searched on n2: no answer");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(log("--since", "yesterday").err()).contains("--since 'yesterday': expected a time span");
    }
}
