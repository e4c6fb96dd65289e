package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.SubordinateIds;
import org.junit.jupiter.api.Test;

class MachineIdsTest {
    private static final SubordinateIds IDS = SubordinateIds.of(70_000).orElseThrow();

    @Test
    void teamsHaveFixedRangesThatFollowEachOtherAndFitIntoAUid() {
        assertThat(IDS).hasToString("1879048192-1879113727");
        assertThat(SubordinateIds.of(70_001)).contains(new SubordinateIds(IDS.last() + 1));
        assertThat(SubordinateIds.of(99_999).orElseThrow().last()).isLessThan(0xFFFF_FFFFL);
        assertThat(SubordinateIds.of(69_999)).isEmpty();
        assertThat(SubordinateIds.of(100_000)).isEmpty();
    }

    @Test
    void neighboursCommentsAndDamagedLinesOwnNothing() {
        String ranges = "ann:100000:65536\nbelow:1879048191:1\nabove:1879113728:9\n#old:1879048192:5\n\nodd:x\n";

        assertThat(new MachineIds("root:x:0:0::/:/bin/sh\n+::::::", "root:x:0:", ranges, ranges).ownerOf(IDS))
                .isEmpty();
    }

    @Test
    void namesWhoHasOneOfTheIds() {
        assertThat(new MachineIds("ann:x:1879113727:1::/:", "", "", "").ownerOf(IDS))
                .contains("the user 'ann'");
        assertThat(new MachineIds("bob:x:1000:1879048192::/:", "", "", "").ownerOf(IDS))
                .contains("the user 'bob'");
        assertThat(new MachineIds("", "staff:x:1879048200:", "", "").ownerOf(IDS))
                .contains("the group 'staff'");
        assertThat(new MachineIds("", "", "lxd:1000000:4000000000", "").ownerOf(IDS))
                .contains("'lxd' in /etc/subuid");
        assertThat(new MachineIds("", "", "", "ann:1879048191:2").ownerOf(IDS)).contains("'ann' in /etc/subgid");
    }
}
