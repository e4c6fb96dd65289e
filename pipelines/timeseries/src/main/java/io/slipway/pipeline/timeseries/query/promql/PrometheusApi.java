package io.slipway.pipeline.timeseries.query.promql;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.query.promql.Expression.Selector;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The query API of Prometheus, as far as Grafana's data source for Prometheus uses it. Tags are labels; of metrics with
 * detail tags only the series tags. Answers have the valid form of {@link Names} unless {@code names=stored},
 * requests can have each. Thread-safe.
 *
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/api/">the API</a>
 */
public final class PrometheusApi implements Endpoint {
    private static final String LABEL = "/api/v1/label/";
    private static final String VALUES = "/values";

    private static final Set<String> PATHS = Set.of(
            "/api/v1/query",
            "/api/v1/query_range",
            "/api/v1/labels",
            "/api/v1/series",
            "/api/v1/metadata",
            "/api/v1/status/buildinfo",
            "/api/v1/rules",
            "/api/v1/alerts",
            "/api/v1/query_exemplars");

    /** The limit of Prometheus. */
    private static final int MAX_STEPS = 11_000;

    private static final long LOOKBACK_MS = 5 * 60 * 1000;

    /** See {@link Allowance}; a value takes 8 to 20 bytes. */
    private static final int SPARE = 8;

    private final MetricReaders readers = new MetricReaders();
    private final Store store;
    private final InstantSource clock;
    private final int maxPoints;

    /** @param maxPoints the maximum number of points in one answer */
    public PrometheusApi(Store store, InstantSource clock, int maxPoints) {
        this.store = store;
        this.clock = clock;
        this.maxPoints = maxPoints;
    }

    /** Whether a path is one of this API. */
    public static boolean serves(String path) {
        return PATHS.contains(path) || (path.startsWith(LABEL) && path.endsWith(VALUES));
    }

    @Override
    public Response respond(Request request) {
        try {
            return switch (request.path()) {
                case "/api/v1/query" -> query(request, true);
                case "/api/v1/query_range" -> query(request, false);
                case "/api/v1/labels" -> success(limited(request, labels(request)));
                case "/api/v1/series" -> success(limited(request, series(request)));
                case "/api/v1/metadata" -> success(Map.of());
                case "/api/v1/rules" -> success(Map.of("groups", List.of()));
                case "/api/v1/alerts" -> success(Map.of("alerts", List.of()));
                case "/api/v1/query_exemplars" -> success(List.of());
                case "/api/v1/status/buildinfo" ->
                    success(Map.of("version", ProgramStatus.VERSION, "revision", "slipway"));
                default -> success(limited(request, values(request)));
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            return error(400, "bad_data", e);
        } catch (Allowance.ExceededException e) {
            return error(422, "execution", e);
        } catch (StoreException e) {
            return error(503, "unavailable", e);
        }
    }

    /** For a request with {@code match[]}. */
    private StoreSource source(Request request) {
        return source(request, matches(request), Times.Query.NONE);
    }

    private static List<String> matches(Request request) {
        List<String> matches = request.parameters().getOrDefault("match[]", List.of());
        return matches.isEmpty() ? List.of("{__name__=~\".+\"}") : matches;
    }

    private StoreSource source(Request request, List<String> expressions, Times.Query times) {
        var allowance = new Allowance(maxPoints, SPARE, request.checkpoint());
        var source = new StoreSource(store, readers, allowance, expressions, times);
        String names = request.parameter("names");
        if (names.equals("stored")) {
            source.metrics().showAsStored();
            source.labels().showAsStored();
        } else if (!names.isEmpty()) {
            throw new IllegalArgumentException("names is '" + names + "', expected stored");
        }
        return source;
    }

    private static Response success(Object data) {
        return Response.json(200, Map.of("status", "success", "data", data));
    }

    private static Response error(int status, String type, RuntimeException e) {
        return Response.json(
                status, Map.of("status", "error", "errorType", type, "error", String.valueOf(e.getMessage())));
    }

    private Response query(Request request, boolean instant) {
        Steps steps =
                instant ? new Steps(time(request, "time", clock.millis()), 0, 1, lookback(request)) : steps(request);
        var times = new Times.Query(
                steps.startMs(), instant ? steps.startMs() : time(request, "end", steps.endMs()), steps.stepMs());
        StoreSource source = source(request, List.of(request.parameter("query")), times);
        Expression expression = PromQl.parse(request.parameter("query"), times, source.metrics(), source.labels());
        if (instant && expression instanceof Expression.Range range && range.rangeMs() > 0) {
            return samples(source, range, steps);
        }
        if (instant && expression instanceof Expression.Text text) {
            return json("string", json -> value(json, steps.startMs(), text.value()));
        }
        List<Series> result = expression.evaluate(steps, source);
        return json(instant ? expression.isNumber() ? "scalar" : "vector" : "matrix", json -> {
            if (instant && expression.isNumber()) {
                value(json, steps.startMs(), result.get(0).values()[0]);
                return;
            }
            json.writeStartArray();
            for (Series one : result) {
                write(json, one, steps, instant);
            }
            json.writeEndArray();
        });
    }

    private static Steps steps(Request request) {
        long start = time(request, "start", Long.MIN_VALUE);
        long end = time(request, "end", Long.MIN_VALUE);
        String text = request.parameter("step");
        long step = duration("step", text);
        if (start == Long.MIN_VALUE || end < start || step <= 0) {
            throw new IllegalArgumentException("start is '" + request.parameter("start") + "', end is '"
                    + request.parameter("end") + "' and step is '" + text + "', expected two times and a duration");
        }
        if ((end - start) / step >= MAX_STEPS) {
            throw new IllegalArgumentException("exceeded maximum resolution of 11,000 points per timeseries. Try"
                    + " decreasing the query resolution (?step=XX)");
        }
        return new Steps(start, step, (int) ((end - start) / step) + 1, lookback(request));
    }

    private static long lookback(Request request) {
        String given = request.parameter("lookback_delta");
        long ms = given.isEmpty() ? 0 : duration("lookback_delta", given);
        return ms == 0 ? LOOKBACK_MS : ms;
    }

    private static long duration(String name, String text) {
        if (text.matches("\\d{1,12}(\\.\\d{1,9})?")) {
            return new BigDecimal(text).movePointRight(3).longValue();
        }
        long ms = Tokens.duration(text);
        if (ms < 0) {
            throw new IllegalArgumentException(name + " is '" + text + "', expected seconds or a duration such as 5m");
        }
        return ms;
    }

    private static long time(Request request, String name, long otherwise) {
        String text = request.parameter(name);
        try {
            if (text.isEmpty()) {
                return otherwise;
            }
            long ms = text.matches("-?\\d{1,15}(\\.\\d{1,12})?([eE]\\+?\\d{1,2})?")
                    ? new BigDecimal(text).movePointRight(3).longValue()
                    : OffsetDateTime.parse(text).toInstant().toEpochMilli();
            return Math.max(QueryJson.FIRST_MS, Math.min(QueryJson.LAST_MS, ms));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    name + " is '" + text + "', expected seconds since 1970 or a time such as " + Instant.EPOCH, e);
        }
    }

    /** Reads the series of a selector between two times. */
    @FunctionalInterface
    private interface SelectorReader {
        void read(Selector selector, long startMs, long endMs);
    }

    /** Passes each {@code match[]}, or else a selector of all series, with the times of the request. */
    private static void forEachMatch(Request request, StoreSource source, SelectorReader reader) {
        List<Selector> selectors = matches(request).stream()
                .map(text -> PromQl.selector(text, source.metrics(), source.labels()))
                .toList();
        long start = time(request, "start", QueryJson.FIRST_MS);
        long end = time(request, "end", QueryJson.LAST_MS);
        selectors.forEach(selector -> reader.read(selector, start, end));
    }

    private static void listNames(Request request, StoreSource source, BiConsumer<String, String> found) {
        forEachMatch(request, source, (selector, start, end) -> source.listNames(selector, start, end, found));
    }

    private static List<?> limited(Request request, Set<?> all) {
        String limit = request.parameter("limit");
        if (!limit.matches("\\d{0,9}")) {
            throw new IllegalArgumentException("limit is '" + limit + "', expected a number; 0 is no limit");
        }
        int count = limit.isEmpty() ? 0 : Integer.parseInt(limit);
        return all.stream().limit(count == 0 ? all.size() : count).toList();
    }

    private Set<String> labels(Request request) {
        StoreSource source = source(request);
        Set<String> names = new TreeSet<>();
        listNames(
                request,
                source,
                (metric, tag) -> names.add(
                        tag.equals(Listing.SOME_SERIES)
                                ? WriteMessage.NAME
                                : source.labels().shown(tag)));
        return names;
    }

    private Set<String> values(Request request) {
        String path = request.path();
        StoreSource source = source(request);
        String label = source.labels().stored(path.substring(LABEL.length(), path.length() - VALUES.length()));
        var values = new Listed(new Listing(label));
        if (label.equals(WriteMessage.NAME)) {
            listNames(
                    request,
                    source,
                    (metric, tag) -> values.found().add(source.metrics().shown(metric)));
        } else {
            forEachMatch(request, source, (selector, start, end) -> source.listValues(selector, start, end, values));
        }
        return new TreeSet<>(values.found());
    }

    private Set<Map<String, String>> series(Request request) {
        if (!request.parameters().containsKey("match[]")) {
            throw new IllegalArgumentException("the parameter match[] is missing, expected a selector");
        }
        Set<Map<String, String>> all = new java.util.LinkedHashSet<>();
        StoreSource source = source(request);
        BiConsumer<String, Tags> found = (metric, tags) -> {
            all.add(source.labelsOf(metric, tags));
            source.allowance().check(all.size(), all::stream);
        };
        forEachMatch(request, source, (selector, start, end) -> source.forEachSeries(selector, start, end, found));
        return all;
    }

    private interface Result {
        void write(JsonGenerator json) throws IOException;
    }

    private static Response json(String type, Result result) {
        return new Response(200, "application/json; charset=UTF-8", out -> {
            try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
                json.writeStartObject();
                json.writeStringField("status", "success");
                json.writeObjectFieldStart("data");
                json.writeStringField("resultType", type);
                json.writeFieldName("result");
                result.write(json);
                json.writeEndObject();
                json.writeEndObject();
            }
        });
    }

    private Response samples(StoreSource source, Expression.Range range, Steps steps) {
        Map<Map<String, String>, Samples> found = new TreeMap<>(Comparator.comparing(Object::toString));
        range.samples(range.shift().of(steps), source, false, (labels, chunks, ends) -> {
            while (chunks.hasNext()) {
                Points points = chunks.next().points();
                found.computeIfAbsent(labels, key -> new Samples()).addAll(points);
                source.allowance().hold(points.size());
                source.allowance().check(found.size(), found.keySet()::stream);
            }
        });
        return json("matrix", json -> {
            json.writeStartArray();
            for (var one : found.entrySet()) {
                startSeries(json, one.getKey());
                json.writeArrayFieldStart("values");
                Samples samples = one.getValue();
                for (int i = 0; i < samples.size(); i++) {
                    value(json, samples.time(i), samples.value(i));
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    /** Writes a series unless it has no value. */
    private static void write(JsonGenerator json, Series series, Steps steps, boolean instant) throws IOException {
        List<Integer> present = new ArrayList<>();
        for (int i = 0; i < steps.count(); i++) {
            if (series.has(i)) {
                present.add(i);
            }
        }
        if (present.isEmpty()) {
            return;
        }
        startSeries(json, series.labels());
        json.writeFieldName(instant ? "value" : "values");
        if (!instant) {
            json.writeStartArray();
        }
        for (int step : present) {
            value(json, steps.at(step), series.values()[step]);
        }
        if (!instant) {
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void startSeries(JsonGenerator json, Map<String, String> labels) throws IOException {
        json.writeStartObject();
        json.writeObjectFieldStart("metric");
        for (var label : labels.entrySet()) {
            json.writeStringField(label.getKey(), label.getValue());
        }
        json.writeEndObject();
    }

    /** A time in seconds with its value as text. */
    private static void value(JsonGenerator json, long atMs, double value) throws IOException {
        value(json, atMs, Series.text(value));
    }

    private static void value(JsonGenerator json, long atMs, String text) throws IOException {
        json.writeStartArray();
        if (atMs % 1000 == 0) {
            json.writeNumber(atMs / 1000);
        } else {
            json.writeNumber(BigDecimal.valueOf(atMs, 3).stripTrailingZeros().toPlainString());
        }
        json.writeString(text);
        json.writeEndArray();
    }
}
