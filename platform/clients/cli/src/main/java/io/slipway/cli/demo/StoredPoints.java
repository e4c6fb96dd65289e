package io.slipway.cli.demo;

import io.slipway.client.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The number of points in the store.
 *
 * @param byType by type, highest first; points without a type are counted under the name of their metric
 * @param gaps what is not included in these numbers, and why
 */
record StoredPoints(Map<String, Long> byType, List<String> gaps) {
    private static final String NO_ANSWER = "the pipeline did not respond in time";
    private static final int MOST_METRICS = 50;

    /** Queries the pipeline. */
    static StoredPoints of(Endpoint query) {
        Optional<Json> names = query.get("/api/v1/metricnames");
        if (names.isEmpty()) {
            return new StoredPoints(Map.of(), List.of("The points were not counted: " + NO_ANSWER));
        }
        List<String> metrics = names.get().get("results").texts();
        Map<String, Long> counts = new HashMap<>();
        List<String> gaps = new ArrayList<>();
        for (String metric : metrics.subList(0, Math.min(MOST_METRICS, metrics.size()))) {
            new Counting(query, metric, counts)
                    .run()
                    .ifPresent(reason -> gaps.add("Not all points of metric " + metric + " were counted: " + reason));
        }
        if (metrics.size() > MOST_METRICS) {
            gaps.add(
                    "Only the points of the first " + MOST_METRICS + " of " + metrics.size() + " metrics were counted");
        }
        Map<String, Long> sorted = new LinkedHashMap<>();
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
        return new StoredPoints(sorted, gaps);
    }

    /**
     * Counts the points of one metric in time ranges, latest first, because a query may only read a limited number of
     * points.
     */
    private static final class Counting {
        private static final long DAY_MS = 24L * 60 * 60 * 1000;
        private static final int GOOD_POINTS = 200_000;
        private static final int MOST_GROWTH = 8;
        private static final int TRIES = 3;

        private final Endpoint query;
        private final String metric;
        private final Map<String, Long> counts;

        Counting(Endpoint query, String metric, Map<String, Long> counts) {
            this.query = query;
            this.metric = metric;
            this.counts = counts;
        }

        /** Counts the points. Returns why some were not counted; empty if all were. */
        Optional<String> run() {
            String path = "/extent?metric=" + URLEncoder.encode(metric, StandardCharsets.UTF_8);
            Optional<Json> extent = query.get(path);
            if (extent.isEmpty()) {
                return Optional.of(NO_ANSWER);
            }
            Json start = extent.get().get("start");
            return start.isMissing()
                    ? Optional.empty()
                    : inParts(start.number(0), extent.get().get("end").number(0));
        }

        private Optional<String> inParts(long start, long end) {
            long length = 30 * DAY_MS;
            int silent = 0;
            while (end >= start) {
                long from = Math.max(start, end - length + 1);
                Optional<Endpoint.Reply> reply = query.post("/api/v1/datapoints/query", request(from, end));
                if (reply.isPresent() && reply.get().ok()) {
                    long points = add(reply.get().body());
                    long growth = Math.min(MOST_GROWTH, GOOD_POINTS / Math.max(1, points));
                    length = Math.max(1, growth > 0 ? length * growth : length / 2);
                    end = from - 1;
                    silent = 0;
                    continue;
                }
                String reason = reply.map(answer ->
                                String.join("; ", answer.body().get("errors").texts()))
                        .orElse(NO_ANSWER);
                boolean tooMany =
                        reply.isPresent() && reply.get().status() == 400; // the only reason for this status here
                if (from == end || (!tooMany && ++silent == TRIES)) {
                    return Optional.of(reason);
                }
                length = Math.max(1, (end - from + 1) / MOST_GROWTH);
            }
            return Optional.empty();
        }

        private Json request(long start, long end) {
            Json count = Json.object()
                    .with("name", "count")
                    .with("sampling", Json.object().with("value", 100).with("unit", "years"));
            Json byType = Json.object().with("name", "tag").with("tags", Json.texts(List.of("type")));
            Json wanted = Json.object()
                    .with("name", metric)
                    .with("exclude_tags", true)
                    .with("aggregators", Json.array(List.of(count)))
                    .with("group_by", Json.array(List.of(byType)));
            return Json.object()
                    .with("start_absolute", start)
                    .with("end_absolute", end)
                    .with("metrics", Json.array(List.of(wanted)));
        }

        private long add(Json answer) {
            long all = 0;
            for (Json resource : answer.get("queries").items()) {
                for (Json result : resource.get("results").items()) {
                    long count = result.get("values").items().stream()
                            .mapToLong(point -> point.items().get(1).number(0))
                            .sum();
                    String type = result.get("group_by").items().stream()
                            .map(group -> group.at("group", "type").text(""))
                            .findFirst()
                            .orElse("");
                    if (count > 0) {
                        counts.merge(type.isEmpty() ? metric : type, count, Long::sum);
                    }
                    all += count;
                }
            }
            return all;
        }
    }
}
