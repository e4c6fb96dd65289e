package io.slipway.universe.edge.haproxy;

import java.util.Map;
import java.util.stream.Stream;

/**
 * HAProxy's figures for one task.
 *
 * @param weight 0 if it gets no new requests
 * @param millis the sum of its response times
 */
public record Traffic(long weight, long open, long requests, long errors, long millis) {
    /** Of a task that HAProxy does not know. */
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0);

    /** Together with that of another port of the task. */
    Traffic plus(Traffic other) {
        return new Traffic(
                Math.max(weight, other.weight),
                open + other.open,
                requests + other.requests,
                errors + other.errors,
                millis + other.millis);
    }

    /**
     * From a server's row of statistics. HAProxy only has the mean of the last 1,024 response times, so each new
     * request counts with that. Without HTTP there are no requests.
     *
     * @param before of the same server
     */
    static Traffic of(Map<String, String> row, Traffic before) {
        long weight = row.getOrDefault("status", "").startsWith("MAINT") ? 0 : number(row, "weight");
        if (!"http".equals(row.get("mode"))) {
            return new Traffic(weight, number(row, "scur"), 0, 0, 0);
        }
        long unanswered = number(row, "econ") + number(row, "eresp");
        long requests = unanswered
                + Stream.of("1xx", "2xx", "3xx", "4xx", "5xx", "other")
                        .mapToLong(kind -> number(row, "hrsp_" + kind))
                        .sum();
        return new Traffic(
                weight,
                number(row, "scur"),
                requests,
                unanswered + number(row, "hrsp_5xx"),
                before.millis + Math.max(0, requests - before.requests) * number(row, "rtime"));
    }

    private static long number(Map<String, String> row, String column) {
        String cell = row.getOrDefault(column, "");
        return cell.isEmpty() ? 0 : Long.parseLong(cell);
    }
}
