package io.slipway.universe.edge.haproxy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.function.ToLongFunction;

/**
 * Counts what the servers of each backend have answered. What HAProxy answers itself, such as a redirect to HTTPS, says
 * nothing about an app. Pure, and not thread-safe.
 */
public final class AnswerCounter {
    /** The highest figures of each {@code backend/server}, because a row is not read at one instant. */
    private final Map<String, Answers> known = new HashMap<>();

    /**
     * Of one backend or server.
     *
     * @param good with a status below 400
     * @param rejected with one from 400 to 499
     * @param failed with one from 500 on, or without a response until the client or HAProxy gave up
     * @param open requests that have not ended
     */
    public record Answers(long good, long rejected, long failed, long open) {
        static final Answers NONE = new Answers(0, 0, 0, 0);

        Answers with(Answers other, LongBinaryOperator how) {
            return new Answers(
                    how.applyAsLong(good, other.good),
                    how.applyAsLong(rejected, other.rejected),
                    how.applyAsLong(failed, other.failed),
                    how.applyAsLong(open, other.open));
        }
    }

    /** Returns the answers since the last call, by backend; none for an idle one. */
    Map<String, Answers> read(List<Map<String, String>> rows) {
        Map<String, Answers> added = new HashMap<>();
        for (Map<String, String> row : rows) {
            if ("http".equals(row.get("mode")) && !"BACKEND".equals(row.get("svname"))) {
                String server = row.get("pxname") + "/" + row.get("svname");
                Answers before = known.getOrDefault(server, Answers.NONE);
                Answers now = of(row).with(before, Math::max);
                known.put(server, new Answers(now.good(), now.rejected(), now.failed(), 0));
                added.merge(
                        row.get("pxname"),
                        now.with(before, Math::subtractExact),
                        (one, more) -> one.with(more, Long::sum));
            }
        }
        added.values().removeIf(Answers.NONE::equals);
        return added;
    }

    private static Answers of(Map<String, String> row) {
        ToLongFunction<String> cell = column -> ServerCounter.number(row, column);
        long responses = ServerCounter.responses(row);
        long broken = cell.applyAsLong("econ") + cell.applyAsLong("eresp");
        long open = cell.applyAsLong("scur");
        long abandoned = Math.min(cell.applyAsLong("stot") - open - responses - broken, cell.applyAsLong("cli_abrt"));
        long rejected = cell.applyAsLong("hrsp_4xx");
        long errors = cell.applyAsLong("hrsp_5xx");
        return new Answers(responses - rejected - errors, rejected, errors + broken + Math.max(0, abandoned), open);
    }
}
