package io.slipway.agent.logs.search;

import io.slipway.client.Logs;
import java.util.List;

/**
 * The answer of an agent.
 *
 * @param lines oldest first
 * @param more whether a limit has left out lines: older ones, or with a cursor newer ones
 * @param tasks how many of the selected tasks the agent has
 */
public record LogResult(
        List<LogLine> lines, boolean more, int tasks, List<Logs.Gap> unsearched, Logs.AgentCursor cursor) {}
