package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallWatchTest {
    private static final Json HEARTBEAT =
            new HeartbeatDefaults("connect").complete(Json.object().with("connector.class", "PostgresConnector"));

    private Optional<TaskProgress> progress = Optional.empty();
    private String state = "RUNNING";
    private final StallWatch watch = new StallWatch(Duration.ofMinutes(5), (connector, task) -> progress);

    private String at(int minute, TaskProgress seen) {
        progress = Optional.of(seen);
        watch.round(
                Json.parse("{\"a\":{\"status\":{\"tasks\":[{\"id\":0,\"worker_id\":\"w\",\"state\":\"" + state
                        + "\"}]}}}"),
                "w",
                Instant.ofEpochSecond(60L * minute));
        return watch.reasons().get(RetryLog.task("a", 0)).text("");
    }

    @Test
    void aSourceIsStalledUntilItsHeartbeatReturns() {
        assertThat(at(0, TaskProgress.ofSource(3, 3, 0, HEARTBEAT))).isEmpty();
        assertThat(at(4, TaskProgress.ofSource(3, 3, 0, HEARTBEAT))).isEmpty();
        assertThat(at(5, TaskProgress.ofSource(3, 3, 0, HEARTBEAT))).contains("heartbeat since 1970-01-01T00:00:00Z");
        assertThat(watch.getTasks()).containsEntry("a", 1);
        assertThat(at(6, TaskProgress.ofSource(4, 4, 0, HEARTBEAT))).isEmpty();
        assertThat(watch.getTasks()).containsEntry("a", 0);
    }

    @Test
    void aTaskWithoutWorkIsNotStalled() {
        for (TaskProgress quiet : List.of(
                TaskProgress.ofSink(1, 0, 9),
                TaskProgress.ofSource(2, 2, 0, Json.object()),
                TaskProgress.ofSource(3, 3, 0, HEARTBEAT.with("heartbeat.interval.ms", "3600000")))) {
            assertThat(at(0, quiet) + at(60, quiet)).isEmpty();
        }
    }

    @Test
    void aTaskWithWorkIsStalledUnlessItIsPaused() {
        for (TaskProgress stuck : List.of(
                TaskProgress.ofSink(1, 5, 0),
                TaskProgress.ofSink(1, 0, 90),
                TaskProgress.ofSource(2, 1, 1, Json.object()))) {
            state = "RUNNING";
            assertThat(at(0, stuck)).isEmpty();
            assertThat(at(5, stuck)).isNotEmpty();
            state = "PAUSED";
            assertThat(at(6, stuck)).isEmpty();
        }
    }
}
