package io.slipway.simulation;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.slipway.runtime.time.Clock;
import io.slipway.testing.RandomSeeds;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Repeats runs with faults for a time, each with a new seed. */
class FreshSeedsTest {
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("slipway.simulation.seconds", 10));

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void losesNothingAcknowledgedWithNewSeeds() {
        long end = Clock.system().nanoTime() + TIME.toNanos();
        int courses = 0;
        while (courses == 0 || (!RandomSeeds.isOneRequested() && Clock.system().nanoTime() < end)) {
            long seed = RandomSeeds.next();
            try {
                // a run takes some tenths of a second
                assertTimeoutPreemptively(TIMEOUT, () -> FaultRun.of(seed).run());
            } catch (AssertionError | RuntimeException e) {
                throw RandomSeeds.keep(seed, FreshSeedsTest.class, e);
            }
            courses++;
        }
        System.out.println(courses + " runs with faults and new seeds in " + TIME.toSeconds() + " s");
    }
}
