package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.model.Bucket;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The buckets to check for corrected points. They are committed as a text with the offsets, so that the next reader of
 * a partition continues with them. Thread-safe.
 */
final class PendingChecks {
    /** A bucket is due when it got no points for this time. */
    private static final long IDLE_MS = 1000;

    /** A bucket that continuously gets points is due after this time. */
    private static final long MAX_WAIT_MS = 60_000;

    /**
     * While a bucket gets points, the pause before its next check is this factor times the duration of the last one.
     */
    private static final int PAUSE_FACTOR = 20;

    /** By default, Kafka accepts metadata of up to 4096 bytes. */
    private static final int MAX_TEXT = 4000;

    /** A longer range of buckets is invalid. */
    private static final long MAX_RANGE = 1_000_000;

    private static final Pattern RANGE = Pattern.compile("-?\\d{1,12}(\\.\\.-?\\d{1,12})?");

    record Key(String metric, Bucket bucket) {}

    private static final class Schedule {
        private long dueMs;
        private long lastMs;

        Schedule(long dueMs, long lastMs) {
            this.dueMs = dueMs;
            this.lastMs = lastMs;
        }
    }

    private final Map<Key, Schedule> schedules = new HashMap<>();
    private @Nullable String text = "";

    /** Reports that a bucket got points. */
    synchronized void onWritten(Key key, long nowMs) {
        Schedule schedule = schedules.get(key);
        if (schedule == null) {
            schedules.put(key, new Schedule(nowMs + MAX_WAIT_MS, nowMs));
            text = null;
        } else {
            schedule.lastMs = nowMs;
        }
    }

    /** Returns a bucket that is due, or null. */
    synchronized @Nullable Key due(long nowMs) {
        for (Map.Entry<Key, Schedule> key : schedules.entrySet()) {
            if (nowMs - key.getValue().lastMs >= IDLE_MS || nowMs >= key.getValue().dueMs) {
                return key.getKey();
            }
        }
        return null;
    }

    /** Reports that a bucket was checked. Points stored since {@code startedMs} may have been missed. */
    synchronized void onChecked(Key key, long startedMs, long nowMs) {
        Schedule schedule = schedules.get(key);
        if (schedule != null && schedule.lastMs < startedMs) {
            schedules.remove(key);
            text = null;
        } else if (schedule != null) {
            schedule.dueMs = nowMs + Math.max(MAX_WAIT_MS, PAUSE_FACTOR * (nowMs - startedMs));
        }
    }

    synchronized int count() {
        return schedules.size();
    }

    /** All buckets as {@code crimes=570..590,600}: the numbers of buckets since 1970, metrics separated by spaces. */
    synchronized String text() {
        if (text == null) {
            String whole = text(false);
            text = whole.length() <= MAX_TEXT ? whole : text(true);
        }
        return text;
    }

    private String text(boolean merged) {
        Map<String, TreeSet<Long>> numbers = new TreeMap<>();
        schedules
                .keySet()
                .forEach(key -> numbers.computeIfAbsent(key.metric(), metric -> new TreeSet<>())
                        .add(Math.floorDiv(key.bucket().startMs(), Bucket.LENGTH_MS)));
        List<String> metrics = new ArrayList<>();
        numbers.forEach((metric, of) -> metrics.add(
                URLEncoder.encode(metric, StandardCharsets.UTF_8) + "=" + String.join(",", ranges(of, merged))));
        return String.join(" ", metrics);
    }

    private static List<String> ranges(SortedSet<Long> numbers, boolean merged) {
        if (merged) {
            return List.of(numbers.first() + ".." + numbers.last());
        }
        List<String> ranges = new ArrayList<>();
        long first = numbers.first();
        long last = first;
        for (long number : numbers.tailSet(first + 1)) {
            if (number != last + 1) {
                ranges.add(first == last ? "" + first : first + ".." + last);
                first = number;
            }
            last = number;
        }
        ranges.add(first == last ? "" + first : first + ".." + last);
        return List.copyOf(ranges);
    }

    /** Adds the buckets in a result of {@link #text}. Ignores invalid parts. */
    synchronized void add(String more, long nowMs) {
        for (String metric : more.split(" ")) {
            int equals = metric.indexOf('=');
            String ranges = equals <= 0 || metric.matches(".*%(?![0-9A-F]{2}).*") ? "" : metric.substring(equals + 1);
            for (String range : ranges.split(",")) {
                if (!RANGE.matcher(range).matches()) {
                    continue;
                }
                String[] ends = range.split("\\.\\.");
                long first = Long.parseLong(ends[0]);
                long last = Long.parseLong(ends[ends.length - 1]);
                for (long i = first; i <= last && last - first < MAX_RANGE; i++) {
                    onWritten(
                            new Key(
                                    URLDecoder.decode(metric.substring(0, equals), StandardCharsets.UTF_8),
                                    new Bucket(i * Bucket.LENGTH_MS)),
                            nowMs);
                }
            }
        }
    }
}
