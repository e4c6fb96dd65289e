package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleRulesTest {
    private static final ClusterState STATE = ClusterStateTest.state("n1", true, 9, 9);

    @ParameterizedTest
    @CsvSource({
        "n0, true, true, true, PRIMARY",
        "n0, true, true, false, STANDBY",
        "n0, true, false, true, STANDBY",
        "n1, true, true, true, STANDBY",
        "n1, false, false, false, COPY",
        "n0, false, true, false, STANDBY"
    })
    void onlyASingleNodeWithCleanDataStartsAsPrimary(
            String name, boolean data, boolean alone, boolean clean, RoleRules.Start start) {
        assertThat(RoleRules.start(STATE, name, data, alone, clean)).isEqualTo(start);
    }

    @ParameterizedTest
    @CsvSource({"false, WAIT", "true, PRIMARY"})
    void aHistoryStartsWhenTheOneBeforeIsPaused(boolean paused, RoleRules.Start start) {
        Map<String, String> keys = Map.of(
                History.KEY, new History("b", 15).text(), History.key("a", "config"), "{\"pause\":" + paused + "}");
        assertThat(RoleRules.start(ClusterState.of(keys).orElseThrow(), "n0", true, true, true))
                .isEqualTo(start);
    }

    @Test
    void writesNeedTheLeaseAndAWritableServer() {
        assertThat(RoleRules.routes(STATE, "n0", true, true).writes()).isTrue();
        assertThat(RoleRules.routes(STATE, "n0", true, false)).isEqualTo(RoleRules.Routes.NONE);
        assertThat(RoleRules.routes(STATE, "n1", true, true).writes()).isFalse();
    }

    @Test
    void aReadingEndsWithTheLeaseUnlessTheNodeIsAlone() {
        RoleRules.Reading reading = new RoleRules.Reading(STATE, 5);
        assertThat(reading.isValid(24, 3, Duration.ofNanos(20))).isTrue();
        assertThat(reading.isValid(25, 3, Duration.ofNanos(20))).isFalse();
        assertThat(reading.isValid(25, 1, Duration.ofNanos(20))).isTrue();
    }
}
