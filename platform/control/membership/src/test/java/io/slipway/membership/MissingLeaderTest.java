package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.LogException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingLeaderTest {
    @Test
    void namesTheMastersThatAMajorityNeeds() {
        assertThat(MissingLeader.describe("no leader", () -> List.of("m1", "m2", "m3")))
                .isEqualTo("no leader; 2 of the 3 masters (m1, m2, m3) must be running and able to reach each other");
    }

    @Test
    void givesTheReasonAloneForASingleMasterAndAClosedLog() {
        assertThat(MissingLeader.describe("taking over", () -> List.of("m1"))).isEqualTo("taking over");
        assertThat(MissingLeader.describe("stopping", () -> {
                    throw new LogException("closed", null);
                }))
                .isEqualTo("stopping");
    }
}
