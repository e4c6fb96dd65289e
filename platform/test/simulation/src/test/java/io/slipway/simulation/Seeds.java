package io.slipway.simulation;

import io.slipway.runtime.id.Ids;
import java.util.stream.LongStream;

/** The seeds for every scenario: some fixed and a few new ones, or a single requested one to repeat a failure. */
final class Seeds {
    private static final int FIXED =
            Integer.getInteger("slipway.simulation.seeds", Boolean.getBoolean("slipway.long") ? 12 : 4);
    private static final int FRESH = Integer.getInteger("slipway.simulation.fresh", 3);
    /** Seeds that have found bugs. */
    private static final long[] KNOWN = {
        586774503730688910L,
        964531120007639465L,
        1973725250252766127L,
        1583897100601748507L,
        4514745949602791656L,
        2418502057931031008L
    };

    private static final String ONLY = System.getProperty("slipway.simulation.seed", "");

    private Seeds() {}

    /** Whether no single seed was requested. */
    static boolean isAnySeed() {
        return ONLY.isEmpty();
    }

    static LongStream all() {
        if (!isAnySeed()) {
            return LongStream.of(Long.parseLong(ONLY));
        }
        long base = Ids.secure().random().nextLong(1_000, Long.MAX_VALUE / 2);
        System.out.println("new seeds: " + base + " to " + (base + FRESH - 1));
        return LongStream.concat(
                LongStream.concat(LongStream.rangeClosed(1, FIXED), LongStream.of(KNOWN)),
                LongStream.range(base, base + FRESH));
    }
}
