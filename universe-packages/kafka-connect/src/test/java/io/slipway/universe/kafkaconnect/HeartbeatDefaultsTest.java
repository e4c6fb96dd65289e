package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatDefaultsTest {
    private static final Json DEBEZIUM =
            Json.object().with("connector.class", "io.debezium.connector.postgresql.PostgresConnector");

    private final HeartbeatDefaults defaults = new HeartbeatDefaults("connect");

    @Test
    void addsWhatTheUserHasNotSet() {
        assertThat(defaults.complete(DEBEZIUM.with("topic.creation.default.partitions", "3")
                                .with("message.prefix.include.list", "outbox"))
                        .fields())
                .containsEntry("topic.heartbeat.prefix", Json.of("connect.heartbeat"))
                .containsEntry("topic.creation.default.partitions", Json.of("3"))
                .doesNotContainKey("message.prefix.exclude.list");
    }

    @ParameterizedTest
    @CsvSource({"heartbeat.interval.ms, 0", "connector.class, FileStreamSource", "transforms.a.type, org.example.Router"
    })
    void leavesOtherConnectorsAlone(String name, String value) {
        assertThat(defaults.complete(DEBEZIUM.with(name, value))).isEqualTo(DEBEZIUM.with(name, value));
    }
}
