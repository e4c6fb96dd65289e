package io.slipway.backups.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private static StoredBackup at(String time) {
        return StoredBackup.of(Instant.parse("2026-" + time + ":00:00Z"), "00000001", "0123456789ab", 1);
    }

    private static List<String> names(String... times) {
        return Stream.of(times).map(time -> at(time).name()).toList();
    }

    @Test
    void keepsTheNewestAndTheLastOfEachDayThatHasOne() {
        List<String> all = names("01-01T05", "01-02T01", "01-02T09", "06-01T01", "06-02T01", "06-02T02", "06-02T03");
        assertThat(new Retention(2, 3).expired(all, at("06-02T03")))
                .isEqualTo(names("06-02T01", "01-02T01", "01-01T05"));
    }

    @Test
    void sparesTheVerifiedBackupLaterOnesAndForeignFiles() {
        String old = at("01-01T01").name();
        List<String> all = new ArrayList<>(names("06-01T01", "12-01T01"));
        all.addAll(List.of(
                old,
                old + ".part",
                old + ".keep",
                "notes.part",
                "slipway-2026-01-01.backup",
                old.replace("00000001", "00000002")));
        assertThat(new Retention(1, 0).expired(all, at("06-01T01"))).containsExactlyInAnyOrder(old, old + ".part");
    }
}
