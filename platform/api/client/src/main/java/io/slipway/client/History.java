package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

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
        return new Chart(api.get(PATH + "/cluster" + range.query()));
    }

    /** Of an app or pod, also one that has been removed. */
    public Chart service(String id, Range range) {
        return new Chart(api.get(Paths.below(PATH + "/services", id) + range.query()));
    }

    /** Of an agent, by its id or host name. */
    public Chart node(String node, Range range) {
        return new Chart(api.get(PATH + "/nodes/" + Paths.segment(node) + range.query()));
    }

    /** Of the old and the new instances of a service, which may be empty if the release has only one. */
    public Chart release(String id, String service, Range range) {
        return new Chart(
                api.get(PATH + "/releases/" + Paths.segment(id) + range.query() + "&service=" + Paths.value(service)));
    }

    /** @param kind {@code deployment}, {@code scaling}, {@code failure} or {@code out-of-memory} */
    public record Mark(Instant time, String kind, String service, String text) {}

    /** Series of figures with common times. */
    public record Chart(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        public Duration step() {
            return Duration.ofSeconds(json.get("stepSeconds").number(0));
        }

        /** When each step begins. */
        public List<Instant> times() {
            return json.get("times").items().stream()
                    .map(time -> Instant.ofEpochSecond(time.number(0)))
                    .toList();
        }

        /** A figure such as {@code cpus}, with NaN in gaps; empty without any value. In a release, of new instances. */
        public List<Double> series(String name) {
            return values(json.at("series", name));
        }

        /** The same of a release's old instances. */
        public List<Double> old(String name) {
            return values(json.at("old", name));
        }

        private static List<Double> values(Json series) {
            return series.items().stream()
                    .map(value -> value.decimal(Double.NaN))
                    .toList();
        }

        /** The oldest first. */
        public List<Mark> marks() {
            return json.get("marks").items().stream()
                    .map(one -> new Mark(
                            Instant.parse(one.get("time").text("")),
                            one.get("kind").text(""),
                            one.get("service").text(""),
                            one.get("text").text("")))
                    .toList();
        }
    }
}
