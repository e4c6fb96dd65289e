package io.slipway.universe.kafka.operation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptRetentionTest {
    @TempDir
    Path data;

    private void start(String installation, int hours, String more) throws IOException {
        new KeptRetention(data).replace("/kafka", installation, hours, more);
    }

    @ParameterizedTest
    @CsvSource({
        "720, '', 168, '', 'kafka.retention-hours=720, with no retention in'",
        "-1, '', 168, '', kafka.retention-hours=-1",
        "168, 'log.retention.ms = -1', 168, '', with log.retention.ms=-1 in",
        "168, '', 168, 'log.retention.minutes:5', with no retention",
        "168, '', 168, log.retention.bytes=1000, with no retention",
        "168, '', 168, log.cleanup.policy=compact, with no retention"
    })
    void anotherInstallationDoesNotDeleteWhatWasKept(int hours, String more, int next, String nextMore, String advice)
            throws IOException {
        start("first", hours, more);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> start("second", next, nextMore)).hasMessageContaining(advice);
        }
        start("second", hours, more);
        assertThatCode(() -> start("second", next, nextMore)).as("an update").doesNotThrowAnyException();
    }

    @Test
    void itMayKeepMore() throws IOException {
        start("", 24, "log.retention.bytes=1000");

        assertThatCode(() -> start("second", 168, "log.retention.check.interval.ms=5"))
                .doesNotThrowAnyException();
    }
}
