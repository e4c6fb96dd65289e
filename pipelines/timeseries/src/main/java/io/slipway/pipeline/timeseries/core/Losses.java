package io.slipway.pipeline.timeseries.core;

import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the losses of one process since its start. Thread-safe. */
public final class Losses {
    private static final int MAX_EXAMPLE = 200;

    /** Until 2128, a time that is a thousand times too small or less is before this. */
    private static final long EARLY_1970_MS = 5_000_000_000L;

    private static final long MINUTE_MS = 60_000;

    private final Map<Loss, Long> counts = new EnumMap<>(Loss.class);
    private final Map<Loss, String> examples = new EnumMap<>(Loss.class);
    private @Nullable Merges merges;

    /** What finds the merged points of this process. */
    public synchronized Merges merges() {
        if (merges == null) {
            merges = new Merges(this);
        }
        return merges;
    }

    /** @param example is only called if none is waiting to be reported */
    public synchronized void add(Loss loss, long count, Supplier<String> example) {
        if (count > 0) {
            counts.merge(loss, count, Long::sum);
            examples.computeIfAbsent(loss, key -> printable(example.get()));
        }
    }

    /** The text for an example. */
    public static String example(String series, long atMs) {
        return series + " at " + Instant.ofEpochMilli(atMs);
    }

    private static String printable(String text) {
        String plain = text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return plain.codePointCount(0, plain.length()) <= MAX_EXAMPLE
                ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, MAX_EXAMPLE)) + "...";
    }

    /** Looks at points that were stored. Real history from that time is at whole minutes. */
    public void checkTimes(List<StoredPoint> points) {
        for (StoredPoint point : points) {
            if (point.atMs() > 0 && point.atMs() < EARLY_1970_MS && point.atMs() % MINUTE_MS != 0) {
                add(Loss.TIME_IN_1970, 1, () -> example(point.series(), point.atMs()));
            }
        }
    }

    /** The count of each reason, by its label. */
    public synchronized Map<String, Long> counts() {
        Map<String, Long> all = new LinkedHashMap<>();
        for (Loss loss : Loss.values()) {
            all.put(loss.label(), counts.getOrDefault(loss, 0L));
        }
        return all;
    }

    /** Passes the problem for each reason that has occurred since it was last passed without an exception. */
    public void report(BiConsumer<Loss, String> problems) {
        for (Loss loss : Loss.values()) {
            String example;
            long count;
            synchronized (this) {
                example = examples.get(loss);
                count = counts.getOrDefault(loss, 0L);
            }
            if (example != null) {
                problems.accept(loss, loss.describe(count, example));
                synchronized (this) {
                    examples.compute(loss, (key, same) -> counts.getOrDefault(loss, 0L) == count ? null : same);
                }
            }
        }
    }
}
