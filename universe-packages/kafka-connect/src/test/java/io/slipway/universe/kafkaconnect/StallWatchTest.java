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

    private static TaskProgress debezium(long written, Json offset) {
        return TaskProgress.ofSource(
                written, 0, HEARTBEAT, () -> List.of(Json.object().with("offset", offset)));
    }

    @Test
    void aLongSnapshotIsProgress() {
        Json offset = Json.object().with("lsn", 1).with("snapshot", "INITIAL");
        assertThat(at(0, debezium(1, offset)) + at(60, debezium(2, offset))).isEmpty();
    }

    @Test
    void aSourceIsStalledUntilItsHeartbeatReturns() {
        assertThat(at(0, debezium(3, Json.object().with("lsn", 1)))).isEmpty();
        assertThat(at(4, debezium(4, Json.object().with("lsn", 1)))).isEmpty();
        assertThat(at(5, debezium(5, Json.object().with("lsn", 1)))).contains("heartbeat since 1970-01-01T00:00:00Z");
        assertThat(watch.getTasks()).containsEntry("a", 1);
        assertThat(at(6, debezium(6, Json.object().with("lsn", 2)))).isEmpty();
        assertThat(watch.getTasks()).containsEntry("a", 0);
    }

    @Test
    void aTaskWithoutWorkIsNotStalled() {
        for (TaskProgress quiet : List.of(
                TaskProgress.ofSink(1, 0, 9),
                TaskProgress.ofSource(2, 0, Json.object(), List::of),
                TaskProgress.ofSource(3, 0, HEARTBEAT.with("heartbeat.interval.ms", "3600000"), List::of))) {
            assertThat(at(0, quiet) + at(60, quiet)).isEmpty();
        }
    }

    @Test
    void aTaskWithWorkIsStalledUnlessItIsPaused() {
        for (TaskProgress stuck : List.of(
                TaskProgress.ofSink(1, 5, 0),
                TaskProgress.ofSink(1, 0, 90),
                TaskProgress.ofSource(1, 1, Json.object(), List::of))) {
            state = "RUNNING";
            assertThat(at(0, stuck)).isEmpty();
            assertThat(at(5, stuck)).isNotEmpty();
            state = "PAUSED";
            assertThat(at(6, stuck)).isEmpty();
        }
    }
}
