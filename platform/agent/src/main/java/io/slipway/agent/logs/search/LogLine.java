package io.slipway.agent.logs.search;

import io.slipway.client.Logs;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A line in an answer.
 *
 * @param position its start in the stream
 * @param approximate whether it may be much older than its time
 * @param continued whether it is a piece of a long line, and not the last
 * @param unfinished whether its end has not been written yet; a follower gets it again
 */
public record LogLine(
        Instant time,
        String task,
        String node,
        String stream,
        long position,
        String text,
        boolean approximate,
        boolean continued,
        boolean unfinished) {
    /** By time. Of the same time, errors come last, where people look first. */
    public static final Comparator<LogLine> ORDER = Comparator.comparing(LogLine::time)
            .thenComparing(LogLine::task)
            .thenComparing(LogLine::stream, Comparator.reverseOrder())
            .thenComparingLong(LogLine::position);

    /** Returns it as the masters' API shows it. */
    public Logs.Line response() {
        return new Logs.Line(Optional.of(time), task, node, stream, position, text, approximate, continued, unfinished);
    }
}
