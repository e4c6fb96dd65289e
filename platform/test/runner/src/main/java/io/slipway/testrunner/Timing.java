package io.slipway.testrunner;

import java.time.Duration;

/**
 * How long the tests of one tier in one class took. The class's set-up counts for the first tier that ran.
 *
 * @param processor see {@link ProcessorTime#used}
 */
record Timing(String className, Tier tier, Duration wall, Duration processor) {
    static final String PREFIX = "TIME ";

    /** Reads what {@link #toLine} has written. */
    static Timing ofLine(String line) {
        String[] fields = line.split(" ", -1);
        return new Timing(fields[1], Tier.ofLabel(fields[2]), Duration.parse(fields[3]), Duration.parse(fields[4]));
    }

    String toLine() {
        return PREFIX + className + " " + tier.label() + " " + wall + " " + processor;
    }

    Timing plus(Timing other) {
        return new Timing(className, tier, wall.plus(other.wall), processor.plus(other.processor));
    }

    Timing minus(Timing other) {
        return new Timing(className, tier, wall.minus(other.wall), processor.minus(other.processor));
    }
}
