package io.slipway.simulation;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.slipway.runtime.time.Clock;
import io.slipway.testing.RandomSeeds;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Repeats runs with faults, each with a new seed: a few times, and then until the time of {@code --fresh} is up. */
class FreshSeedsTest {
    private static final int RUNS = RandomSeeds.isLong() ? 40 : 8;
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("slipway.simulation.seconds", 0));

    /** Ends a world whose time stands still. A run takes some tenths of a second. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Test
    void losesNothingAcknowledgedWithNewSeeds() {
        long end = Clock.system().nanoTime() + TIME.toNanos();
        long[] seeds = RandomSeeds.of(LongStream.empty(), RUNS).toArray();
        LongStream.of(seeds).forEach(FreshSeedsTest::run);
        int runs = seeds.length;
        for (; !RandomSeeds.isOneRequested() && Clock.system().nanoTime() < end; runs++) {
            run(RandomSeeds.next());
        }
        System.out.println(runs + " runs with faults");
    }

    private static void run(long seed) {
        try {
            assertTimeoutPreemptively(TIMEOUT, () -> FaultRun.of(seed).run());
        } catch (AssertionError | RuntimeException e) {
            throw RandomSeeds.keep(seed, e);
        }
    }
}
