package io.slipway.topology.network.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckPauseTest {
    @ParameterizedTest
    @CsvSource({"40, 3", "900, 9", "60000, 20"})
    void aSlowMachineChecksItsNetworkLessOften(long checkMs, long pauseSeconds) {
        assertThat(AgentNetwork.pauseAfter(Duration.ofMillis(checkMs))).hasSeconds(pauseSeconds);
    }
}
