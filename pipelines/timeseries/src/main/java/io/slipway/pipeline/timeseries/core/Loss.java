package io.slipway.pipeline.timeseries.core;

import java.util.Locale;

/** Why input that was accepted is not in the store as its sender meant it. */
public enum Loss {
    SAME_MILLISECOND(
            "points have replaced others of their series in the same millisecond",
            "Times are kept in milliseconds; give such points a tag that tells them apart, or send their sum"),
    SEVERAL_DATABASES(
            "points went into a series that another database or bucket also writes",
            "Databases and buckets are ignored; add a tag such as db in each client"),
    TEXT_FIELD(
            "fields with a text were left out",
            "Only numbers and booleans are stored; send the text as a tag, or drop the field, in Telegraf with"
                    + " fieldexclude"),
    HISTOGRAM(
            "native or exponential histograms were stored without their buckets, or not at all",
            "Send histograms with explicit buckets"),
    TIME_IN_1970(
            "points were stored with a time in early 1970",
            "The unit of time is probably wrong; correct it or the parameter precision, and remove the points with"
                    + " 'slipway pipeline delete METRIC --start 1970-01-01T00:00:00Z"
                    + " --end 1970-03-01T00:00:00Z'"),
    LATE_IN_ROLL_UP(
            "late points were removed, because their roll-ups may already count them",
            "If they are new, send all points of these intervals again, and raise the age in retention.rules");

    private final String what;
    private final String remedy;

    Loss(String what, String remedy) {
        this.what = what;
        this.remedy = remedy;
    }

    /** The name in options and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The problem, in sentences without the last full stop. */
    public String describe(long count, String example) {
        return String.format(
                Locale.ROOT,
                "%,d %s, such as %s. %s. To accept this, add %s to the option problems.ignored-losses",
                count,
                what,
                example,
                remedy,
                label());
    }
}
