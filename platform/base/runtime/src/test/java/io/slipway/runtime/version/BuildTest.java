package io.slipway.runtime.version;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.4.0+46463b6c", "0.4.0-5c1e0b7a94d2", "0.4.1", "0.10.0", "1.0.0"})
    void acceptsTheLastReleaseAndLaterOnes(String text) {
        assertThat(Build.parse(text).tooOld("the leader")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0+9603ca02, Slipway 0.3.0",
        "0.3.10-5c1e0b7a94d2, Slipway 0.3.10",
        "0.1.0, Slipway 0.1.0",
        "'', an unknown version",
        "latest, an unknown version"
    })
    void namesAnOlderBuildAndTheVersionThatItNeeds(String text, String named) {
        assertThat(Build.parse(text).tooOld("agent 10.0.0.11"))
                .contains("agent 10.0.0.11 runs " + named + ", but Slipway " + Build.VERSION + " needs 0.4.0 or later");
    }
}
