package io.slipway.output.search;

import io.slipway.agent.logs.search.LogLine;
import io.slipway.agent.logs.search.LogResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The answer to a search.
 *
 * @param more whether a limit has left out lines: older ones, or with a cursor newer ones
 * @param tasks how many tasks were searched
 * @param cursor the body of the request for the next lines
 */
record LogPage(List<LogLine> lines, boolean more, int tasks, List<LogResult.Gap> unsearched, Cursor cursor) {
    /** @param time where to begin on other agents */
    record Cursor(Instant time, Map<String, LogResult.Cursor> agents) {
        LogResult.Cursor of(String agent) {
            return agents.getOrDefault(agent, new LogResult.Cursor(time, Map.of()));
        }
    }
}
