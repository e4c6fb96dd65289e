package io.slipway.client;

import io.slipway.client.json.Json;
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

    /** A line of output. */
    public record Line(Json json) {
        /** When it was written. Empty only for lines that were read from a file. */
        public Optional<Instant> time() {
            return json.get("time").text().map(Instant::parse);
        }

        /** Whether it may be much older than its time, because its agent was not running. */
        public boolean approximate() {
            return json.get("approximate").flag(false);
        }

        /** The id of its task. */
        public String task() {
            return json.get("task").text("");
        }

        /** {@code stdout} or {@code stderr}. */
        public String stream() {
            return json.get("stream").text("");
        }

        /** Without its line break. Escape it before printing. */
        public String text() {
            return json.get("text").text("");
        }

        /** Whether it is a piece of a very long line, and not the last. */
        public boolean continued() {
            return json.get("continued").flag(false);
        }

        /** Whether its end has not been written yet. The next page has it again. */
        public boolean unfinished() {
            return json.get("unfinished").flag(false);
        }
    }

    /**
     * Output that could not be searched.
     *
     * @param cause {@code deleted}, {@code time-limit}, {@code unreadable} or {@code unreachable}
     */
    public record Gap(String node, String cause, String message) {}

    /** An answer. */
    public record Page(Json json) {
        /** Oldest first. */
        public List<Line> lines() {
            return json.get("lines").items().stream().map(Line::new).toList();
        }

        /** Whether a limit has left out lines: older ones of a search, newer ones of {@link Logs#next}. */
        public boolean more() {
            return json.get("more").flag(false);
        }

        /** How many tasks were searched. */
        public long tasks() {
            return json.get("tasks").number(0);
        }

        /** What is missing, and why. */
        public List<Gap> unsearched() {
            return json.get("unsearched").items().stream()
                    .map(gap -> new Gap(
                            gap.get("node").text(""),
                            gap.get("cause").text(""),
                            gap.get("message").text("")))
                    .toList();
        }
    }

    /** The newest matching lines. */
    public Page search(Search search) {
        return new Page(api.get(search.url()));
    }

    /** The matching lines that were written after an earlier answer to the same search. Does not wait for any. */
    public Page next(Search search, Page before) {
        return new Page(api.send("POST", search.url(), before.json().get("cursor")));
    }
}
