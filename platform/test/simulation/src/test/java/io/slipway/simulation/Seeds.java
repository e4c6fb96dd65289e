package io.slipway.simulation;

import io.slipway.testing.RandomSeeds;
import java.util.stream.LongStream;

/** The seeds for every scenario: some fixed and a few new ones, or a single requested one to repeat a failure. */
final class Seeds {
    private static final int FIXED =
            Integer.getInteger("slipway.simulation.seeds", Boolean.getBoolean("slipway.long") ? 12 : 4);
    private static final int FRESH = Integer.getInteger("slipway.simulation.fresh", 3);

    private Seeds() {}

    /** Half as many, for slow scenarios. */
    static LongStream few() {
        return RandomSeeds.of(LongStream.rangeClosed(1, FIXED / 2), (FRESH + 1) / 2);
    }

    static LongStream all() {
        return RandomSeeds.of(LongStream.rangeClosed(1, FIXED), FRESH);
    }
}
