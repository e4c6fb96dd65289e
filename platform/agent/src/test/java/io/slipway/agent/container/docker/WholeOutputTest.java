package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class WholeOutputTest {
    @Test
    void isCompleteOnlyWithTheMarkAtItsEnd() {
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        WholeOutput output = new WholeOutput(passed, "END");
        for (String piece : List.of("a", "bENDc", "dE", "N", "D")) {
            assertThat(output.isComplete()).isFalse();
            output.accept(piece.getBytes(StandardCharsets.US_ASCII));
        }
        assertThat(output.isComplete()).isTrue();
        assertThat(passed.toString(StandardCharsets.US_ASCII)).isEqualTo("abENDcd");
    }
}
