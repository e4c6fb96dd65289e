package io.slipway.pipeline.timeseries.ingest.lines;

import java.util.Optional;

/** The unit of timestamps. */
enum Precision {
    NANOSECONDS(1, 1_000_000),
    MICROSECONDS(1, 1_000),
    MILLISECONDS(1, 1),
    SECONDS(1_000, 1),
    MINUTES(60_000, 1),
    HOURS(3_600_000, 1);

    private final long factor;
    private final long divisor;

    Precision(long factor, long divisor) {
        this.factor = factor;
        this.divisor = divisor;
    }

    /** The unit with a name of InfluxDB 1 or 2; nanoseconds for an empty one. */
    static Optional<Precision> of(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "", "n", "ns" -> NANOSECONDS;
                    case "u", "us", "µ" -> MICROSECONDS;
                    case "ms" -> MILLISECONDS;
                    case "s" -> SECONDS;
                    case "m" -> MINUTES;
                    case "h" -> HOURS;
                    default -> null;
                });
    }

    /** The nanoseconds of a timestamp that {@link #toMs} leaves out. */
    int nanos(long time) {
        return (int) (Math.floorMod(time, divisor) * (1_000_000 / divisor));
    }

    /** Converts a timestamp to milliseconds. */
    long toMs(long time) {
        return Math.floorDiv(Math.multiplyExact(time, factor), divisor);
    }
}
