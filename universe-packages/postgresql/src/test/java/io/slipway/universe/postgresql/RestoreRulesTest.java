package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreRulesTest {
    @Test
    void dataIsCheckedUnlessTheUserDeclines() {
        assertThat(RestoreRules.request(Map.of("from", "/a/b"), "db"))
                .isEqualTo(new RestoreRules.Request("a/b", false, true));
        assertThat(RestoreRules.request(Map.of("backup", "B", "check", "false"), "db")
                        .check())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"from, ../other", "check, no", "copy, true", "tiem, now"})
    void refusesUnclearValues(String name, String value) {
        assertThatThrownBy(() -> RestoreRules.request(Map.of("backup", "B", name, value), "db"))
                .hasMessageContaining("expected time");
    }

    @Test
    void aSecondRecoveryEndsWithTheLastCommitOrWithTheBackup() {
        assertThat(RestoreRules.exactTarget(
                        Optional.of("recovery stopping before commit of transaction 742, time 2026-03-01")))
                .containsExactly("recovery_target_xid=742");
        assertThat(RestoreRules.exactTarget(Optional.empty())).containsExactly("recovery_target=immediate");
    }
}
