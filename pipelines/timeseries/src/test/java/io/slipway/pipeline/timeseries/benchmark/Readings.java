package io.slipway.pipeline.timeseries.benchmark;

import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The input of {@link TimeseriesBenchmark}: sensors ({@code temp}) that drift around 15 and report every five minutes,
 * and counters ({@code req}) that report each of the last 20 minutes. It is the same each time.
 *
 * @param endMs a midnight
 */
record Readings(Variant variant, int sensors, int days, int counters, long endMs) {
    static final long DAY_MS = 86_400_000;
    static final long MINUTE_MS = 60_000;

    private static final int PER_DAY = 288;
    private static final int MINUTES = 20;
    private static final int BATCH_CHARS = 1 << 20;

    enum Variant {
        BASE(10, 10_000, 4),
        TENFOLD(100, 100_000, 1),
        /** Each point is at any millisecond of its period. */
        IRREGULAR(10, 10_000, 4),
        /** Values have all digits of a double, instead of one decimal or none. */
        PRECISE(10, 10_000, 4),
        /** So large that nearly all of the first round is warm. */
        THOUSAND(1000, 0, 0);

        final int sensors;
        final int counters;
        final int warmRounds;

        Variant(int sensors, int counters, int warmRounds) {
            this.sensors = sensors;
            this.counters = counters;
            this.warmRounds = warmRounds;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Variant> named(String name) {
            return Stream.of(values()).filter(one -> one.label().equals(name)).findFirst();
        }
    }

    long count() {
        return (long) sensors * days * PER_DAY + (long) counters * MINUTES;
    }

    /** Passes line protocol with milliseconds to {@code batches}. The names of the metrics end with {@code suffix}. */
    void generate(String suffix, Consumer<String> batches) {
        var lines = new Lines(batches);
        boolean precise = variant == Variant.PRECISE;
        for (int sensor = 0; sensor < sensors; sensor++) {
            String series = "temp" + suffix + ",site=s" + sensor;
            double value = 15;
            for (int left = days * PER_DAY; left > 0; left--) {
                value += lines.random.nextGaussian(0, 0.15) + (15 - value) * 0.002;
                lines.add(
                        series,
                        Double.toString(precise ? value : Math.round(value * 10) / 10.0),
                        left,
                        DAY_MS / PER_DAY);
            }
        }
        for (int counter = 0; counter < counters; counter++) {
            String series = "req" + suffix + ",pod=p" + counter + ",dc=d" + counter % 10;
            double value = lines.random.nextInt(100_000);
            for (int left = MINUTES; left > 0; left--) {
                value += precise ? lines.random.nextDouble(100) : lines.random.nextInt(100);
                lines.add(series, precise ? Double.toString(value) : Long.toString((long) value), left, MINUTE_MS);
            }
        }
        lines.flush();
    }

    private final class Lines {
        private final SplittableRandom random = new SplittableRandom(1);
        private final StringBuilder text = new StringBuilder();
        private final Consumer<String> batches;

        Lines(Consumer<String> batches) {
            this.batches = batches;
        }

        void add(String series, String value, int periodsLeft, long periodMs) {
            if (text.length() > BATCH_CHARS) {
                flush();
            }
            long atMs = endMs - periodsLeft * periodMs + (variant == Variant.IRREGULAR ? random.nextLong(periodMs) : 0);
            text.append(series)
                    .append(" value=")
                    .append(value)
                    .append(' ')
                    .append(atMs)
                    .append('\n');
        }

        void flush() {
            batches.accept(text.toString());
            text.setLength(0);
        }
    }
}
