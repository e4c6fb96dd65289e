package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogTest {
    private static final Instant NOW = Instant.ofEpochSecond(600);
    private static final Catalog CATALOG = Catalog.of(Json.parse("""
            [{"name": "new", "db": [{"version": "16"}], "backup": [
               {"label": "C", "type": "full", "timestamp": {"start": 170, "stop": 180}, "info": {"size": 1073741824}}]},
             {"name": "empty", "db": [], "backup": [], "repo": [{"status": {"code": 2}}]},
             {"name": "old", "db": [{"version": "15"}], "backup": [
               {"label": "A", "type": "full", "timestamp": {"start": 50, "stop": 60}},
               {"label": "B", "type": "diff", "timestamp": {"start": 110, "stop": 120}}]}]
            """));

    @ParameterizedTest
    @CsvSource({
        "time, 1970-01-01T00:02:00.5Z, A",
        "time, 1970-01-01T00:02:01Z, B",
        "time, 1970-01-01 01:04:00+01, C",
        "backup, A, A",
        "history, old, B",
        "from, shop/db, C"
    })
    void aRestoreBeginsWithTheLastBackupThatSurelyEndedBefore(String name, String value, String base) {
        assertThat(CATALOG.target(Map.of(name, value), NOW).base().name()).isEqualTo(base);
    }

    @Test
    void theTargetKeepsMicrosecondsAndIsInUtc() {
        assertThat(CATALOG.target(Map.of("time", "1970-01-01T02:04:00.000123+02:00"), NOW)
                        .settings())
                .containsExactly("recovery_target_time=1970-01-01 00:04:00.000123+00");
    }

    @ParameterizedTest
    @CsvSource({
        "time, 1970-01-01T00:00:30Z, no backup from before",
        "time, 1970-01-02T00:00:00Z, in the future",
        "time, 1970-01-01T00:04:00, with its zone",
        "backup, X, no backup named",
        "history, empty, no backup of the history",
        "pod, postgresql-0, expected one of"
    })
    void refusesWhatItCannotReach(String name, String value, String reason) {
        assertThatThrownBy(() -> CATALOG.target(Map.of(name, value), NOW)).hasMessageContaining(reason);
    }

    @Test
    void eachHistoryNeedsAFullBackupAWeek() {
        assertThat(CATALOG.needsFull(new History("old", 15), NOW.plusSeconds(6 * 86_400)))
                .isFalse();
        assertThat(CATALOG.needsFull(new History("old", 15), Instant.ofEpochSecond(7 * 86_400)))
                .isTrue();
        assertThat(CATALOG.needsFull(new History("empty", 15), NOW)).isTrue();
    }

    @Test
    void anUnreadableLocationIsNotAnEmptyOne() {
        Json info = Json.parse("[{\"repo\":[{\"status\":{\"code\":99,\"message\":\"403\\nheaders\"}}]}]");
        assertThatThrownBy(() -> Catalog.of(info)).hasMessage("cannot read the backups: 403");
    }

    @Test
    void aRestoreLeavesRoomForTheRunningDatabase() {
        long size = CATALOG.target(Map.of("backup", "C"), NOW).base().dataBytes();
        RestoreRules.requireRoom("the restore", size, 1280L << 20);
        assertThatThrownBy(() -> RestoreRules.requireRoom("the restore", size, 1279L << 20))
                .hasMessageContaining("needs 1280 MB");
    }
}
