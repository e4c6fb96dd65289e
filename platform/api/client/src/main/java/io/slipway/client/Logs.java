package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Searches and follows the output of tasks: {@code /slipway/v1/logs}. Thread-safe. */
public final class Logs {
    /** The most lines in an answer. */
    public static final int LINES_MAX = 10_000;

    private final ApiClient api;

    Logs(ApiClient api) {
        this.api = api;
    }

    /** What to look for, as the parameters of the request. */
    public record Search(Map<String, String> parameters) {
        /** Copies the map. */
        public Search {
            parameters = Map.copyOf(parameters);
        }

        /** In all tasks of an app or pod, also ended ones. */
        public static Search ofApp(String id) {
            return new Search(Map.of("app", id));
        }

        /** In all apps, pods and jobs below a path. */
        public static Search ofGroup(String path) {
            return new Search(Map.of("group", path));
        }

        /** In all runs of a job. */
        public static Search ofJob(String id) {
            return new Search(Map.of("job", id));
        }

        /** In one task. */
        public static Search ofTask(String agentId, String taskId) {
            return new Search(Map.of("agent", agentId, "task", taskId));
        }

        /**
         * A copy with a parameter such as {@code grep}, {@code since}, {@code until}, {@code stream} or {@code limit}.
         * An empty value removes it.
         */
        public Search with(String name, String value) {
            Map<String, String> all = new HashMap<>(parameters);
            all.put(name, value);
            all.remove(name, "");
            return new Search(all);
        }

        private String url() {
            return parameters.entrySet().stream()
                    .map(one -> Paths.value(one.getKey()) + "=" + Paths.value(one.getValue()))
                    .collect(Collectors.joining("&", "/slipway/v1/logs?", ""));
        }
    }

    /**
     * A line of output.
     *
     * @param time when it was written; only empty for lines that were read from a file
     * @param stream {@code stdout} or {@code stderr}
     * @param position its start in the stream
     * @param text without its line break; escape it before printing
     * @param approximate whether it may be much older than its time, because its agent was not running
     * @param continued whether it is a piece of a very long line, and not the last
     * @param unfinished whether its end has not been written yet; the next page has it again
     */
    public record Line(
            Optional<Instant> time,
            String task,
            String node,
            String stream,
            long position,
            String text,
            boolean approximate,
            boolean continued,
            boolean unfinished)
            implements JsonRecord {
        /** Returns a copy with another text. */
        public Line withText(String other) {
            return new Line(time, task, node, stream, position, other, approximate, continued, unfinished);
        }
    }

    /**
     * Output that could not be searched.
     *
     * @param cause {@code deleted}, {@code time-limit}, {@code unreadable} or {@code unreachable}
     * @param until it has no line after this time
     */
    public record Gap(String node, String cause, String message, Optional<Instant> until) {}

    /**
     * The response to a search.
     *
     * @param lines oldest first
     * @param more whether a limit has left out lines: older ones of a search, newer ones of {@link Logs#next}
     * @param tasks how many tasks were searched
     * @param unsearched what is missing, and why
     * @param cursor the body of the request for the next lines
     */
    public record Page(List<Line> lines, boolean more, int tasks, List<Gap> unsearched, Cursor cursor)
            implements JsonRecord {}

    /**
     * Where a follower continues.
     *
     * @param time where it begins on other agents
     */
    public record Cursor(Instant time, Map<String, AgentCursor> agents) implements JsonRecord {
        /** Returns where it continues on one agent. */
        public AgentCursor of(String agent) {
            return agents.getOrDefault(agent, new AgentCursor(time, Map.of()));
        }
    }

    /**
     * Where a follower continues on one agent.
     *
     * @param time of the response; tasks that had ended by then and were read to their end have no position
     */
    public record AgentCursor(Instant time, Map<String, Long> positions) {}

    /** The newest matching lines. */
    public Page search(Search search) {
        return api.get(search.url(), Page.class);
    }

    /** The matching lines that were written after an earlier answer to the same search. Does not wait for any. */
    public Page next(Search search, Page before) {
        return api.send("POST", search.url(), before.cursor().json(), Page.class);
    }
}
