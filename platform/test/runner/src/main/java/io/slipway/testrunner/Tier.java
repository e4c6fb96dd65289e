package io.slipway.testrunner;

import io.slipway.testing.LongTest;
import io.slipway.testing.SlowTest;
import java.util.Collection;
import java.util.Locale;

/** When a test runs. Its annotations decide that, and never the clock. */
enum Tier {
    /** With a plain {@code ./slipway test}. */
    QUICK,
    /** In every run of CI. */
    CI,
    /** Each night, and before a release. */
    LONG;

    /** Returns the tier of a test that has these tags, in a class of this tier. */
    Tier with(Collection<String> tags) {
        if (this == LONG || tags.contains(LongTest.TAG)) {
            return LONG;
        }
        return tags.contains(SlowTest.TAG) ? CI : this;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Tier ofLabel(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT));
    }
}
