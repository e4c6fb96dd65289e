package io.slipway.simulation;

import io.slipway.testing.RandomSeeds;
import java.util.stream.LongStream;

/** The seeds for every scenario: some fixed and a few new ones, or a single requested one to repeat a failure. */
final class Seeds {
    private static final int FIXED = Integer.getInteger("slipway.simulation.seeds", 2);
    private static final int FIXED_IF_LONG = Integer.getInteger("slipway.simulation.seeds", 12);
    private static final int FRESH = Integer.getInteger("slipway.simulation.fresh", RandomSeeds.isLong() ? 3 : 2);

    private Seeds() {}

    /** Half as many, for slow scenarios. */
    static LongStream few() {
        return RandomSeeds.of(RandomSeeds.fixed(1, FIXED / 2, FIXED_IF_LONG / 2), (FRESH + 1) / 2);
    }

    static LongStream all() {
        return RandomSeeds.of(RandomSeeds.fixed(1, FIXED, FIXED_IF_LONG), FRESH);
    }
}
