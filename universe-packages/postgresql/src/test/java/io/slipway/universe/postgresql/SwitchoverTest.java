package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.time.Retry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SwitchoverTest {
    private int looks;

    private void run(String answer, int looksUntilMoved) {
        Switchover.run(
                () -> {
                    throw new IllegalStateException(answer);
                },
                () -> ++looks >= looksUntilMoved,
                Retry.every(Duration.ofMillis(1)).attempts(5));
    }

    @Test
    void anUnknownStatusIsDecidedByTheResult() {
        run("Switchover status unknown", 3);
        assertThat(looks).isEqualTo(3);
        assertThatThrownBy(() -> run("Switchover status unknown", 100)).hasMessageContaining("unknown");
    }

    @Test
    void aRefusalFailsAtOnce() {
        assertThatThrownBy(() -> run("candidate name does not match", 1)).hasMessageContaining("candidate");
        assertThat(looks).isZero();
    }
}
