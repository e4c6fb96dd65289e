package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalTest {
    @ParameterizedTest
    @CsvSource({"512, true, 1", "4096, true, 1", "20000, true, 4", "500000, true, 16", "4096, false, 16"})
    void smallDisksWithReadersGetSmallFiles(int diskMb, boolean captured, int segmentMb) {
        assertThat(Wal.segmentMb(diskMb, captured)).isEqualTo(segmentMb);
    }

    @ParameterizedTest
    @CsvSource({
        "20260101T000417Z, 0, 0, 16, 0000000100000001",
        "20260101T000417Z, 0, 0, 1, 0000000100000010",
        "19700101T000000Z, 0, 5, 16, 0000000500000040",
        "19700101T000000Z, 7, 0, 16, 0000000700000002"
    })
    void aHistoryBeginsAfterTheCalendarTheOtherHistoriesAndItsData(
            String id, long data, long reached, int segmentMb, String file) {
        long known = Wal.reached(
                Map.of(History.key("a", "status"), "{\"optime\":" + (reached << 32) + "}", "/provided", "text"));
        assertThat(Wal.firstFile(new History(id, 15), new ControlFile(true, data << 32, true, segmentMb), known))
                .endsWith(file);
    }

    @ParameterizedTest
    @CsvSource({
        "4096, 16, 1024, 60, after 64 minutes.*archive_timeout=450",
        "4096, 16, 1024, 450, none",
        "32768, 16, 8192, 60, none",
        "1024, 1, 256, 60, none",
        "4096, 16, 1024, 0, none",
        "4096, 16, -1, 60, none"
    })
    void aReaderThatCameLaterIsWarnedUnlessItCanBeAwayForANight(
            int diskMb, long segmentMb, long keptMb, long seconds, String warning) {
        assertThat(Wal.shortAbsence(diskMb, segmentMb, keptMb, seconds).orElse("none"))
                .containsPattern(warning);
    }
}
