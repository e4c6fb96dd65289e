package io.slipway.universe.edge.haproxy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Turns the rows of statistics of one server into {@link Traffic}. HAProxy has no counter for requests that clients
 * abandon or that hang. They are those that have begun and have no result, although they have ended or are overdue.
 * Pure, and not thread-safe.
 */
final class ServerCounter {
    private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Deque<Sample> samples = new ArrayDeque<>();
    private long unanswered;
    private long results;
    private long millis;

    /** @param begun the requests until then */
    private record Sample(long nanos, long begun) {}

    /**
     * HAProxy only has the mean of the last 1,024 response times, so each new response counts with that, and a missing
     * one with {@code responseTime}. Without HTTP there are no requests.
     */
    Traffic read(Map<String, String> row, Duration responseTime, long nanos) {
        long weight = row.getOrDefault("status", "").startsWith("MAINT") ? 0 : number(row, "weight");
        long open = number(row, "scur");
        if (!"http".equals(row.get("mode"))) {
            return new Traffic(weight, open, 0, 0, 0);
        }
        long failed = number(row, "econ") + number(row, "eresp");
        long known = failed + responses(row);
        long begun = number(row, "stot");
        // The counters of a row are not read at one instant, so the aborts have to confirm the difference.
        long missing = Math.max(unanswered, Math.min(begun - open - known, number(row, "cli_abrt")));
        while (!samples.isEmpty() && nanos - samples.getFirst().nanos() >= responseTime.toNanos()) {
            missing = Math.max(missing, samples.removeFirst().begun() - known);
        }
        if (samples.isEmpty() || nanos - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.add(new Sample(nanos, begun));
        }
        millis +=
                Math.max(0, known - results) * number(row, "rtime") + (missing - unanswered) * responseTime.toMillis();
        results = known;
        unanswered = missing;
        return new Traffic(weight, open, known + missing, failed + missing + number(row, "hrsp_5xx"), millis);
    }

    static long responses(Map<String, String> row) {
        return Stream.of("1xx", "2xx", "3xx", "4xx", "5xx", "other")
                .mapToLong(kind -> number(row, "hrsp_" + kind))
                .sum();
    }

    static long number(Map<String, String> row, String column) {
        String cell = row.getOrDefault(column, "");
        return cell.isEmpty() ? 0 : Long.parseLong(cell);
    }
}
