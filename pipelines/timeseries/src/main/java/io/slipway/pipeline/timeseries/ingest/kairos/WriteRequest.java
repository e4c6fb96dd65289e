package io.slipway.pipeline.timeseries.ingest.kairos;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.http.RequestException;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.ingest.Repeats;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.model.WrongUnit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to {@code /api/v1/datapoints}, with KairosDB's messages. As in KairosDB, valid points are stored even if
 * others are rejected. It is read as a stream, because a tree needs ten times the memory of its text. Not thread-safe.
 */
public final class WriteRequest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String DATAPOINTS = "datapoints";
    private static final int MAX_PROBLEMS = 10_000;

    private final Consumer<List<Point>> batches;
    private final List<String> problems = new ArrayList<>();
    private final Repeats repeats = new Repeats();
    private List<Point> points = new ArrayList<>();
    private long problemCount;

    private WriteRequest(Consumer<List<Point>> batches) {
        this.batches = batches;
    }

    /**
     * Reads one metric or an array of them, and returns the problems.
     *
     * @param batches gets the valid points
     * @throws IOException if it is no JSON, before any point is passed on
     */
    public static List<String> read(byte[] body, Consumer<List<Point>> batches) throws IOException {
        try (JsonParser whole = JSON.createParser(body)) {
            if (whole.nextToken() == null) {
                throw new RequestException(400, List.of("Invalid json. No content due to end of input."));
            }
            whole.skipChildren();
        }
        var request = new WriteRequest(batches);
        // The name and the tags may stand behind the points, so one parser goes ahead for them.
        try (JsonParser ahead = JSON.createParser(body);
                JsonParser behind = JSON.createParser(body)) {
            ahead.nextToken();
            if (behind.nextToken() != JsonToken.START_ARRAY) {
                request.metric(withoutPoints(ahead), behind, 0);
            } else {
                for (int i = 0; ahead.nextToken() != JsonToken.END_ARRAY; i++) {
                    behind.nextToken();
                    request.metric(withoutPoints(ahead), behind, i);
                    behind.skipChildren();
                }
            }
        }
        batches.accept(request.points);
        if (request.problemCount > MAX_PROBLEMS) {
            request.problems.add("and " + (request.problemCount - MAX_PROBLEMS) + " more problems.");
        }
        return request.problems;
    }

    private static JsonNode withoutPoints(JsonParser in) throws IOException {
        ObjectNode metric = JSON.createObjectNode();
        if (!in.isExpectedStartObjectToken()) {
            in.skipChildren();
            return metric;
        }
        for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            if (in.nextToken() == JsonToken.START_ARRAY && field.equals(DATAPOINTS)) {
                in.skipChildren();
                metric.putArray(field);
            } else {
                metric.set(field, JSON.readTree(in));
            }
        }
        return metric;
    }

    private void problem(String text) {
        if (problemCount++ < MAX_PROBLEMS) {
            problems.add(text);
        }
    }

    /** Leaves {@code in} at the start of a metric that it refuses, and else at its end. */
    private void metric(JsonNode metric, JsonParser in, int index) throws IOException {
        String name = metric.path("name").asText("");
        if (name.isEmpty()) {
            problem("metric[" + index + "].name may not be empty.");
            return;
        }
        String context = "metric[" + index + "](name=" + name + ")";
        if (metric.path("ttl").asLong(0) != 0) {
            problem(context + ".ttl is " + metric.path("ttl") + ", but points never expire; remove it.");
            return;
        }
        Tags tags = tags(context, metric.path("tags"));
        if (tags == null) {
            return;
        }
        if (metric.has("timestamp") || metric.has("value") || !metric.has(DATAPOINTS)) {
            point(context, name, tags, metric.path("timestamp"), metric.path("value"));
        }
        for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            if (in.nextToken() != JsonToken.START_ARRAY || !field.equals(DATAPOINTS)) {
                in.skipChildren();
                continue;
            }
            for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
                JsonNode pair = JSON.readTree(in);
                point(context + ".datapoints[" + i + "]", name, tags, pair.path(0), pair.path(1));
            }
        }
        // An object in place of the array has no points, but must not pass in silence.
        for (int i = 0; i < metric.path(DATAPOINTS).size(); i++) {
            problem(context + ".datapoints[" + i + "].timestamp may not be null.");
        }
    }

    private @Nullable Tags tags(String context, JsonNode node) {
        if (node.isEmpty()) {
            problem(context + ".tags count must be greater than or equal to 1.");
            return null;
        }
        long before = problemCount;
        var tags = new TreeMap<String, String>();
        node.properties().forEach(tag -> {
            JsonNode value = tag.getValue();
            if (tag.getKey().isEmpty()) {
                problem(context + ".tag[].name may not be empty.");
            } else if (value.isNull()) {
                problem(context + ".tag[" + tag.getKey() + "].value may not be null.");
            } else if (!value.isValueNode() || value.asText().isEmpty()) {
                problem(context + ".tag[" + tag.getKey() + "].value may not be empty.");
            } else {
                tags.put(tag.getKey(), value.asText());
            }
        });
        return problemCount > before ? null : Tags.of(tags);
    }

    private void point(String context, String name, Tags tags, JsonNode timestamp, JsonNode value) {
        if (timestamp.isMissingNode() || timestamp.isNull()) {
            problem(context + ".timestamp may not be null.");
            return;
        }
        if (value.isMissingNode() || value.isNull()) {
            problem(context + ".value may not be null.");
            return;
        }
        try {
            var point = new Point(name, tags, WrongUnit.checked(milliseconds(timestamp)), number(value));
            points.add(point);
            if (repeats.replaces(point, Tags.hash(tags.text()))) {
                problem(context + ": " + Repeats.problem(point));
            }
        } catch (IllegalArgumentException e) {
            problem(context + ": " + e.getMessage());
        }
        if (points.size() == PointWriter.BATCH_POINTS) {
            batches.accept(points);
            points = new ArrayList<>();
        }
    }

    private static long milliseconds(JsonNode node) {
        if (node.isIntegralNumber() && node.canConvertToLong()) {
            return node.asLong();
        }
        try {
            return Long.parseLong(node.asText());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("timestamp is " + node + ", expected whole milliseconds since 1970", e);
        }
    }

    /** Like KairosDB, also accepts numbers in quotes. */
    private static Value number(JsonNode node) {
        if (node.isIntegralNumber() && node.canConvertToLong()) {
            return Value.of(node.asLong());
        }
        if (node.isNumber()) {
            return Value.of(node.asDouble());
        }
        String text = node.isTextual() ? node.asText() : "";
        try {
            return text.matches("[+-]?\\d{1,18}") ? Value.of(Long.parseLong(text)) : Value.of(Double.parseDouble(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("value is " + node + ", expected a number", e);
        }
    }
}
