package io.slipway.pipeline.timeseries.query.kairos;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.RequestException;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.PointRemover;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.ingest.kairos.WriteRequest;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import io.slipway.pipeline.timeseries.query.aggregation.Evaluation;
import io.slipway.pipeline.timeseries.query.aggregation.HeatFrame;
import io.slipway.pipeline.timeseries.query.aggregation.HeatGrid;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import io.slipway.pipeline.timeseries.query.aggregation.MetricQuery;
import io.slipway.pipeline.timeseries.query.aggregation.MetricResult;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The HTTP API of KairosDB 1.3.0, with the parts that the README lists, and the web page. Thread-safe. */
public final class QueryApi implements Endpoint {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String JSON_TYPE = "application/json; charset=UTF-8";

    private static final String METRIC = "/api/v1/metric/";
    private static final int EXTENT_POINTS = 30_000;

    /** See {@link Allowance}; a value takes about 50 bytes. */
    private static final int SPARE = 3;

    private final Store store;
    private final InstantSource clock;
    private final ProgramStatus status;
    private final int maxPoints;
    private final Page page = new Page();
    private final LongAdder queries = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder pointsRead = new LongAdder();
    private final LongAdder pointsWritten = new LongAdder();

    /** @param maxPoints the maximum number of points in the answer to one request */
    public QueryApi(Store store, InstantSource clock, ProgramStatus status, int maxPoints) {
        this.store = store;
        this.clock = clock;
        this.status = status;
        this.maxPoints = maxPoints;
    }

    /** The fields of the status. */
    public Map<String, Object> counters() {
        var counters = new LinkedHashMap<String, Object>();
        counters.put("queries", queries.sum());
        counters.put("queriesRefused", rejected.sum());
        counters.put("pointsRead", pointsRead.sum());
        counters.put("pointsWritten", pointsWritten.sum());
        return counters;
    }

    @Override
    public Response respond(Request request) {
        try {
            Response response = route(request);
            status.setError(null);
            return response;
        } catch (RequestException e) {
            rejected.increment();
            return e.response();
        } catch (Allowance.ExceededException e) {
            rejected.increment();
            // The page reads maxPoints and then queries shorter times.
            List<String> errors = List.of(String.valueOf(e.getMessage()));
            return e.bySeries()
                    ? Response.errors(400, errors)
                    : Response.json(400, Map.of("maxPoints", maxPoints, "errors", errors));
        } catch (ArithmeticException | DateTimeException e) {
            rejected.increment();
            return Response.error(400, "a time of the query is out of range: " + e.getMessage());
        } catch (StoreException e) {
            status.setError(e.getMessage());
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }

    private Response route(Request request) {
        if (request.path().startsWith(METRIC)) {
            return request.method().equals("DELETE")
                    ? deleteMetric(request.path().substring(METRIC.length()))
                    : notAllowed(request, "DELETE");
        }
        return switch (request.path()) {
            case "/api/v1/datapoints/delete" -> post(request, () -> delete(queries(json(request))));
            case "/api/v1/layout" -> new LayoutApi(store).respond(request);
            case "/api/v1/datapoints" -> post(request, () -> write(request));
            case "/api/v1/datapoints/query" -> post(request, () -> query(request, false));
            case "/api/v1/datapoints/query/tags" -> post(request, () -> query(request, true));
            case "/heat" -> post(request, () -> heat(request));
            case "/extent" -> get(request, () -> extent(request));
            case "/api/v1/metricnames" -> get(request, () -> names(request, store.listedMetrics()));
            case "/api/v1/tagnames" -> get(request, () -> names(request, store.tagNames()));
            case "/api/v1/tagvalues" -> get(request, () -> names(request, store.tagValues()));
            case "/api/v1/version" ->
                get(
                        request,
                        () -> Response.json(200, Map.of("version", "Slipway timeseries " + ProgramStatus.VERSION)));
            case "/api/v1/health/check" -> get(request, () -> Response.empty(204));
            default -> get(request, () -> page.respond(request.path()));
        };
    }

    private interface Handler {
        Response handle();
    }

    private static Response post(Request request, Handler handler) {
        return request.method().equals("POST") ? handler.handle() : notAllowed(request, "POST");
    }

    private static Response get(Request request, Handler handler) {
        boolean ok = request.method().equals("GET") || request.method().equals("HEAD");
        return ok ? handler.handle() : notAllowed(request, "GET");
    }

    private static Response notAllowed(Request request, String expected) {
        return Response.error(405, request.path() + " does not support " + request.method() + ", expected " + expected);
    }

    private static Response names(Request request, List<String> all) {
        String prefix = request.query().getOrDefault("prefix", "");
        return Response.json(
                200,
                Map.of(
                        "results",
                        all.stream().filter(name -> name.startsWith(prefix)).toList()));
    }

    private Response write(Request request) {
        var writer = new PointWriter(store);
        List<String> problems = read(
                request,
                body -> WriteRequest.read(body, points -> {
                    writer.write(points);
                    pointsWritten.add(points.size());
                }));
        if (!problems.isEmpty()) {
            throw new RequestException(400, problems);
        }
        return Response.empty(204);
    }

    private Response deleteMetric(String metric) {
        if (metric.isEmpty()) {
            throw new RequestException(400, List.of("the metric is missing, expected " + METRIC + "NAME"));
        }
        new PointRemover(store).remove(metric, Selection.ALL);
        store.unlist(metric);
        return Response.empty(204);
    }

    /** As in KairosDB, aggregators and groups have no effect. */
    private Response delete(List<MetricQuery> selections) {
        if (selections.stream().anyMatch(query -> query.limit() > 0)) {
            throw new RequestException(400, List.of("limit is not supported for deleting; select by time and tags"));
        }
        var remover = new PointRemover(store);
        for (MetricQuery query : selections) {
            long startMs = query.startMs();
            remover.remove(query.metric(), new Selection(startMs, query.endMs(), TagFilter.oneOf(query.tags(), false)));
            if (!query.tags().isEmpty()) {
                var undecided =
                        new Selection(startMs, query.endMs(), tags -> query.mayMatch(tags) && !query.matches(tags));
                remover.removeMatching(query.metric(), undecided, query::matches);
            }
        }
        remover.finish();
        return Response.empty(204);
    }

    private List<MetricQuery> queries(JsonNode json) {
        QueryJson.Request parsed = QueryJson.parse(json, clock.millis());
        if (!parsed.problems().isEmpty()) {
            throw new RequestException(400, parsed.problems());
        }
        queries.increment();
        return parsed.queries();
    }

    /** Not part of KairosDB: returns the time range of a metric, so that the page can query it in parts. */
    private Response extent(Request request) {
        String metric = request.query().getOrDefault("metric", "");
        if (metric.isEmpty()) {
            throw new RequestException(400, List.of("the parameter metric is missing, expected /extent?metric=NAME"));
        }
        MetricTimeRange extent =
                MetricTimeRange.of(history(), metric, Math.min(maxPoints, EXTENT_POINTS), request.checkpoint());
        return Response.json(200, extent == null ? Map.of() : Map.of("start", extent.startMs(), "end", extent.endMs()));
    }

    /** Not part of KairosDB: returns the locations of a query's points for the page's heat map. */
    private Response heat(Request request) {
        JsonNode json = json(request);
        List<MetricQuery> queries = queries(json);
        if (queries.size() != 1) {
            throw new RequestException(400, List.of("query.metric[] has a size of " + queries.size() + ", expected 1"));
        }
        MetricQuery query = queries.get(0);
        var grid = new HeatGrid(query, frame(json));
        history().forEach(query.metric(), query.selection(), (series, chunk) -> {
            request.checkpoint().run();
            grid.add(series, chunk);
        });
        pointsRead.add(grid.points());
        return Response.json(200, grid.fields());
    }

    private static @Nullable HeatFrame frame(JsonNode json) {
        try {
            return HeatFrame.parse(json.path("grid"));
        } catch (IllegalArgumentException e) {
            throw new RequestException(400, List.of(String.valueOf(e.getMessage())));
        }
    }

    private Response query(Request request, boolean onlyTags) {
        var answers = new ArrayList<MetricResult>();
        List<MetricQuery> queries = queries(json(request));
        History history = history();
        var allowance = new Allowance(maxPoints, SPARE, request.checkpoint());
        for (MetricQuery query : queries) {
            allowance.nextMetric();
            var evaluation = new Evaluation(onlyTags ? query.forTags() : query, allowance);
            history.forEach(query.metric(), query.selection(), evaluation::add);
            pointsRead.add(evaluation.points());
            answers.add(evaluation.result());
        }
        return new Response(200, JSON_TYPE, out -> {
            try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
                QueryJson.write(json, answers, onlyTags);
            }
        });
    }

    private History history() {
        PointSource source = store.storage().forQuery();
        return new History(source, source.metricNames(), History.Stamp.START);
    }

    private static JsonNode json(Request request) {
        JsonNode json = read(request, JSON::readTree);
        if (json.isMissingNode()) {
            throw new RequestException(400, List.of("Invalid json. No content due to end of input."));
        }
        return json;
    }

    private interface BodyReader<T> {
        T read(byte[] body) throws IOException;
    }

    private static <T> T read(Request request, BodyReader<T> reader) {
        try {
            return reader.read(request.unpackedBody());
        } catch (JsonProcessingException e) {
            throw new RequestException(
                    400,
                    List.of("Invalid json. " + e.getOriginalMessage() + " at line "
                            + e.getLocation().getLineNr() + " column "
                            + e.getLocation().getColumnNr()));
        } catch (Request.TooLongException e) {
            throw new RequestException(413, List.of(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new RequestException(400, List.of("cannot decompress the body: " + e.getMessage()));
        }
    }
}
