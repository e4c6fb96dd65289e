package io.slipway.scheduler.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.marathonapi.ReleaseCheck;
import io.slipway.scheduler.release.Stage.Verdict;
import java.util.OptionalDouble;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
    private static final ReleaseCheck ERRORS = ReleaseCheck.USUAL.get(0);
    private static final ReleaseCheck LATENCY = new ReleaseCheck(ReleaseCheck.Type.LATENCY, "", null, null, 1.5, 20);

    @ParameterizedTest
    @CsvSource({
        "19,19,0,NO_DATA",
        "20,0,0,GOOD",
        "20,20,0,BAD",
        "20,1,0,NO_DATA",
        "1000,20,0,GOOD",
        "1000,50,0,BAD",
        "1000,50,40,GOOD"
    })
    void judgesErrorsAgainstTheOldVersion(long requests, long errors, long oldErrors, Verdict verdict) {
        assertThat(Comparison.ofErrors(ERRORS, new Counts(requests, errors, 0), new Counts(1000, oldErrors, 0))
                        .verdict())
                .isEqualTo(verdict);
    }

    @Test
    void aVersionAsGoodAsTheOldOneIsRarelyAbortedByChance() {
        Random random = new Random(1);
        int aborted = 0;
        for (int release = 0; release < 500; release++) {
            Counts fresh = Counts.NONE;
            Counts old = Counts.NONE;
            boolean bad = false;
            for (int look = 0; look < 60; look++) {
                fresh = fresh.plus(new Counts(
                        5, random.doubles(5).filter(chance -> chance < 0.02).count(), 0));
                old = old.plus(new Counts(
                        45, random.doubles(45).filter(chance -> chance < 0.02).count(), 0));
                bad |= Comparison.ofErrors(ERRORS, fresh, old).verdict() == Verdict.BAD;
            }
            aborted += bad ? 1 : 0;
        }
        assertThat(aborted).isLessThan(5);
    }

    @ParameterizedTest
    @CsvSource({"140,100,true,GOOD", "160,100,true,BAD", "160,100,false,NO_DATA", "4,1,true,GOOD"})
    void judgesLatencyAtTheEndOfTheStep(long millis, long oldMillis, boolean complete, Verdict verdict) {
        assertThat(Comparison.ofLatency(
                                LATENCY,
                                new Counts(50, 0, 50 * millis),
                                new Counts(50, 0, 50 * oldMillis),
                                true,
                                complete)
                        .verdict())
                .isEqualTo(verdict);
    }

    @Test
    void missesTheOldValueOnlyWhileTheOldVersionGetsRequests() {
        assertThat(Comparison.ofValues(LATENCY, 9, OptionalDouble.empty(), true, "")
                        .verdict())
                .isEqualTo(Verdict.NO_DATA);
        assertThat(Comparison.ofValues(LATENCY, 9, OptionalDouble.empty(), false, "")
                        .message())
                .startsWith("not evaluated");
    }

    @ParameterizedTest
    @CsvSource({"0,GOOD", "1,BAD", "3,NO_DATA", "127,NO_DATA"})
    void readsExitCodes(int code, Verdict verdict) {
        assertThat(Comparison.ofExit(new Probes.Exit(code, "")).verdict()).isEqualTo(verdict);
    }
}
