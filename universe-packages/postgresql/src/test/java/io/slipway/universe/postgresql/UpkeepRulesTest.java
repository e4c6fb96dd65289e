package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpkeepRulesTest {
    @ParameterizedTest
    @CsvSource({
        "n0, true, false, '', ''",
        "n0, false, false, n1, it is being promoted",
        "n1, false, false, n1, it is catching up with the primary",
        "n1, false, true, '', no replica is synchronous yet",
        "n1, false, true, n1, ''"
    })
    void aReplicaIsReadyWhenCommitsAreSafe(
            String name, boolean primary, boolean streams, String synchronous, String reason) {
        assertThat(UpkeepRules.whyBehind(ClusterStateTest.state(synchronous, true, 9, 9), name, primary, streams)
                        .orElse(""))
                .isEqualTo(reason);
    }

    @Test
    void nobodyWaitsForTheSlotOfAClosedDatabase() {
        assertThat(UpkeepRules.missingSlot(List.of("a", "b", "c"), List.of("a"), List.of("b_capture")))
                .contains("c_capture");
    }

    @Test
    void slotsAreOnlyDroppedOnceTheOptionsAreKnown() {
        List<String> idle = List.of("a_capture", "b_capture");
        assertThat(UpkeepRules.obsoleteSlots(ClusterStateTest.state("", false, 9), idle))
                .isEmpty();
        assertThat(UpkeepRules.obsoleteSlots(
                        new ClusterState(
                                new History("h", 15),
                                "",
                                Map.of(),
                                List.of(),
                                PatroniConfig.slots(List.of("a")),
                                Map.of()),
                        idle))
                .containsExactly("b_capture");
    }
}
