package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadLetterCommandsTest {
    private static final String BASE = "/service/timeseries-sink/dead-letters/";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void script() {
        door.on("GET /v2/apps/timeseries/sink", 200, """
    {"app":{"id":"/timeseries/sink","instances":2,"tasks":[{"state":"TASK_RUNNING","ports":[1]}],
     "labels":{"DCOS_SERVICE_NAME":"timeseries-sink","DCOS_SERVICE_SCHEME":"http",
               "DCOS_SERVICE_PORT_INDEX":"0"}}}""");
        door.on("GET " + BASE + "open", 200, """
    {"open":6,"until":"t.6","deadLetters":[{"origin":"a-0@1","reason":"no value","text":"x\\u001by"}]}""");
    }

    @AfterEach
    void close() {
        door.close();
    }

    private CommandRun run(String words) {
        return CommandRun.of(door, ("pipeline dead-letters " + words).split(" "));
    }

    @Test
    void listsLettersWithoutTheirControlCharacters() {
        assertThat(run("list").out()).contains("a-0@1", "no value", "x y", "6 open dead letters");
    }

    @Test
    void replaysUpToTheListedEndAndFailsIfLettersStayOpen() {
        var left = new AtomicInteger(6);
        door.on("POST " + BASE + "replay", http -> {
            assertThat(http.query().first("until")).contains("t.6");
            return HttpResponse.json(200, "{\"stored\":2,\"conflicts\":1,\"left\":" + left.addAndGet(-3) + "}");
        });
        CommandRun run = run("replay");
        assertThat(run.out()).contains("Stored 4 dead letters.");
        assertThat(run.err()).contains("2 dead letters stayed open", "--overwrite");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void losesNothingWithoutConsent() {
        assertThat(run("dismiss").exitCode()).isEqualTo(2);
        assertThat(run("replay --overwrite").exitCode()).isEqualTo(2);
        assertThat(door.asked).allMatch(http -> http.method().equals("GET"));
    }
}
