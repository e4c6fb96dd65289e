package io.slipway.agent.logs.search;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of an agent.
 *
 * @param lines oldest first
 * @param more whether a limit has left out lines: older ones, or with a cursor newer ones
 * @param tasks how many of the selected tasks the agent has
 */
public record LogResult(List<LogLine> lines, boolean more, int tasks, List<Gap> unsearched, Cursor cursor) {
    /**
     * Output that could not be searched.
     *
     * @param cause {@code deleted}, {@code time-limit}, {@code unreadable} or {@code unreachable}
     * @param until it has no line after this time
     */
    public record Gap(String node, String cause, String message, Optional<Instant> until) {}

    /**
     * Where a follower continues on one agent.
     *
     * @param time of the answer; tasks that had ended by then and were read to their end have no position
     */
    public record Cursor(Instant time, Map<String, Long> positions) {}
}
