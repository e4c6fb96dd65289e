package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "24, 01T02:00, 02T01:59, false",
        "24, 01T02:00, 02T02:00, true",
        "24, 01T01:59, 01T02:00, true",
        "24, 01T02:00, 09T00:00, true",
        "24, 02T03:00, 01T03:00, false",
        "6, 01T03:00, 01T07:59, false",
        "6, 01T03:00, 01T08:00, true"
    })
    void aBackupIsDueOnceItsHourHasCome(int interval, String last, String now, boolean due) {
        assertThat(new Schedule(2, interval).isDue(inMarch(last), inMarch(now))).isEqualTo(due);
    }

    @ParameterizedTest
    @CsvSource({"first, '', true", "second, '', false", "first, no space, false"})
    void onlyTheSamePrimaryWithoutAFailureWaitsForTheSchedule(String primary, String failure, boolean waits) {
        Backups.Outcome stored = new Backups.Outcome("", "first", Instant.EPOCH, "F", Instant.EPOCH, failure);
        assertThat(Backups.Outcome.of(stored.json()).isContinuedBy(primary)).isEqualTo(waits);
    }

    private static Instant inMarch(String time) {
        return Instant.parse("2026-03-" + time + ":00Z");
    }
}
