package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last 24 hours: {@code /slipway/v1/history}. Thread-safe. */
public final class History {
    private static final String PATH = "/slipway/v1/history";

    private final ApiClient api;

    History(ApiClient api) {
        this.api = api;
    }

    /**
     * The time to show. Each end is how long ago, such as {@code 6h}, a time in ISO 8601, or empty for the default.
     *
     * @param points about the most steps to return
     */
    public record Range(String since, String until, int points) {
        private String query() {
            return "?since=" + Paths.value(since) + "&until=" + Paths.value(until) + "&points=" + points;
        }
    }

    /** Of all tasks. */
    public Chart cluster(Range range) {
        return api.get(PATH + "/cluster" + range.query(), Chart.class);
    }

    /** Of an app or pod, also one that has been removed. */
    public Chart service(String id, Range range) {
        return api.get(Paths.below(PATH + "/services", id) + range.query(), Chart.class);
    }

    /** Of an agent, by its id or host name. */
    public Chart node(String node, Range range) {
        return api.get(PATH + "/nodes/" + Paths.segment(node) + range.query(), Chart.class);
    }

    /** Of the old and the new instances of a service, which may be empty if the release has only one. */
    public Chart release(String id, String service, Range range) {
        return api.get(
                PATH + "/releases/" + Paths.segment(id) + range.query() + "&service=" + Paths.value(service),
                Chart.class);
    }

    /** @param kind {@code deployment}, {@code scaling}, {@code failure} or {@code out-of-memory} */
    public record Mark(Instant time, String kind, String service, String text) {}

    /**
     * Series of figures with common times. A figure without any value is left out, and a gap in one is null.
     *
     * @param epochSeconds when each step begins
     * @param figures of the subject; for a release, of its new instances
     * @param oldFigures of a release's old instances
     * @param marks the oldest first
     */
    public record Chart(
            String id,
            int stepSeconds,
            @JsonProperty("times") List<Long> epochSeconds,
            @JsonProperty("series") Map<String, List<@Nullable Number>> figures,
            @JsonProperty("old") Optional<Map<String, List<@Nullable Number>>> oldFigures,
            List<Mark> marks)
            implements JsonRecord {
        /** Returns the length of a step. */
        public Duration step() {
            return Duration.ofSeconds(stepSeconds);
        }

        /** Returns when each step begins. */
        public List<Instant> times() {
            return epochSeconds.stream().map(Instant::ofEpochSecond).toList();
        }

        /** Returns a figure such as {@code cpus}, with NaN in gaps; empty without any value. */
        public List<Double> series(String name) {
            return values(figures, name);
        }

        /** Returns the same of a release's old instances. */
        public List<Double> old(String name) {
            return values(oldFigures.orElse(Map.of()), name);
        }

        private static List<Double> values(Map<String, List<@Nullable Number>> all, String name) {
            return all.getOrDefault(name, List.of()).stream()
                    .map(value -> value == null ? Double.NaN : value.doubleValue())
                    .toList();
        }
    }
}
