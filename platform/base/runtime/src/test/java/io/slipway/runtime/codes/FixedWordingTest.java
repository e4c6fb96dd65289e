package io.slipway.runtime.codes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sentences are as logs and checkpoints have stored them. */
class FixedWordingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PREEMPTED         | Preempted for /high (priority 9)
            DUMP_NOT_LOADED   | its restored data is not loaded: psql has failed
            CANNOT_PULL       | cannot pull nginx:0: manifest unknown
            PULL_STALLED      | no progress for 120 s, 3 of 9 MB
            STOPPED_ON_REQUEST| it was stopped on request
            RESTORED          | the cluster was restored from a backup, so the result of this run is not known
            EXECUTORS_REFUSED | the cluster refuses its executors: no
            DRIVER_SILENT     | its driver did not respond for 60 s
            """)
    void keepsTheBeginningsThatAreStoredOrSent(FixedWording wording, String released) {
        assertThat(FixedWording.values())
                .filteredOn(one -> one.begins(released))
                .containsExactly(wording);
    }

    @Test
    void findsAFailedPullInTheCauseOfAProblem() {
        assertThat(FixedWording.failedPull(
                        "0 of 1 ready; last on n: cannot pull r:5000/a:1: no progress for 120 s, 3 MB"))
                .contains(new FixedWording.FailedPull(
                        "r:5000/a:1", "no progress for 120 s, 3 MB", Optional.of("no progress for 120 s")));
        assertThat(FixedWording.failedPull("cannot pull the image: no login")).isEmpty();
    }
}
