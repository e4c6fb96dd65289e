package io.slipway.testing;

import java.util.Locale;

/** A part of the test suite, as {@code ./slipway test --only} names it. */
public enum Part {
    UNIT,
    SIMULATION,
    SYSTEM,
    SERVICES,
    JENKINS,
    INSTALLER;

    /** Returns the name on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
