package io.slipway.simulation;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Repeats runs with faults for a time, each with a new seed. */
class FreshSeedsTest {
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("slipway.simulation.seconds", 10));

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void losesNothingAcknowledgedWithNewSeeds() {
        Assumptions.assumeTrue(Seeds.isAnySeed(), "a single seed was requested");
        Ids ids = Ids.secure();
        long end = Clock.system().nanoTime() + TIME.toNanos();
        int courses = 0;
        while (Clock.system().nanoTime() < end) {
            long seed = ids.random().nextLong(1_000, Long.MAX_VALUE / 2);
            try {
                // a run takes some tenths of a second
                assertTimeoutPreemptively(TIMEOUT, () -> FaultRun.of(seed).run());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + seed + " failed; to repeat it: ./slipway test --only simulation --seed " + seed, e);
            }
            courses++;
        }
        System.out.println(courses + " runs with faults and new seeds in " + TIME.toSeconds() + " s");
    }
}
