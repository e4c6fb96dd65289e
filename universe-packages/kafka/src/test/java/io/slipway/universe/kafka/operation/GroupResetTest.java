package io.slipway.universe.kafka.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupResetTest {
    private final Position position = new Position(new TopicPartition("orders", 2), 10, 100, OptionalLong.of(30));

    @ParameterizedTest
    @CsvSource({
        "earliest, -1, 10",
        "latest, -1, 100",
        "offset.55, -1, 55",
        "shift.1, -1, 31",
        "shift.-99, -1, 10",
        "shift.999, -1, 100",
        "time.5, 42, 42",
        "time.5, -1, 100"
    })
    void staysWithinThePartition(String to, long atTime, long expected) {
        assertThat(GroupReset.target(position, to, atTime)).isEqualTo(expected);
    }

    @Test
    void refusesWhatItWouldHaveToGuess() {
        assertThatThrownBy(() -> GroupReset.target(position, "offset.101", -1))
                .hasMessage("orders-2 has no offset 101, expected 10 to 100");
        assertThatThrownBy(() -> GroupReset.target(position, "first", -1)).hasMessageContaining("expected earliest");
    }
}
