package io.slipway.pipeline.timeseries.ingest.lines;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.PointStream;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The write requests of InfluxDB 1 ({@code /write}) and 2 ({@code /api/v2/write}). Status codes are those that clients
 * act on: 400 means that a client must not repeat the request, 503 that it should. Thread-safe.
 */
public final class InfluxApi implements Endpoint {
    private static final String V1 = "/write";
    private static final String V2 = "/api/v2/write";
    private static final String PING = "/ping";
    private static final String QUERY = "/query";

    /** Clients insist on a name, so "unused" stands for none. */
    private static final Set<String> NO_NAMES = Set.of("", "autogen", "unused");

    /** The paths. */
    public static final Set<String> PATHS = Set.of(V1, V2, PING, QUERY);

    private final Store store;
    private final InstantSource clock;
    private final LongAdder written;

    private final SeriesCache<KnownLines.Shape> shapes = new SeriesCache<>();
    private final AtomicLong lastArrival = new AtomicLong();

    /** @param written counts the stored points */
    public InfluxApi(Store store, InstantSource clock, LongAdder written) {
        this.store = store;
        this.clock = clock;
        this.written = written;
    }

    @Override
    public Response respond(Request request) {
        return switch (request.path()) {
            case PING -> Response.empty(204);
            case QUERY -> query(request);
            default ->
                request.method().equals("POST")
                        ? write(request)
                        : error(
                                request,
                                405,
                                request.path() + " does not support " + request.method() + ", expected POST");
        };
    }

    /** Clients of version 1 create their database first; here there is nothing to create. */
    private static Response query(Request request) {
        String text = request.parameter("q").strip();
        return text.toUpperCase(Locale.ROOT).startsWith("CREATE DATABASE")
                ? Response.json(200, Map.of("results", List.of(Map.of("statement_id", 0))))
                : Response.json(
                        400,
                        Map.of(
                                "error",
                                "InfluxQL is not supported, except CREATE DATABASE, which does"
                                        + " nothing; query with PromQL at /api/v1/query_range"));
    }

    private Response write(Request request) {
        String unit = request.query().getOrDefault("precision", "");
        Optional<Precision> precision = Precision.of(unit);
        if (precision.isEmpty()) {
            return error(request, 400, "precision is '" + unit + "', expected ns, us, ms, s, m or h");
        }
        try {
            return write(request, request.unpackedBody(), precision.get());
        } catch (CharacterCodingException e) {
            return error(request, 400, "the body is not UTF-8");
        } catch (Request.TooLongException e) {
            return error(request, 413, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return error(request, 400, "cannot decompress the body: " + e.getMessage());
        } catch (StoreException e) {
            return error(request, e.status(), String.valueOf(e.getMessage()));
        }
    }

    private Response write(Request request, byte[] body, Precision precision) throws IOException {
        var lines = new LineProtocol(
                body, precision, database(request), this::arrival, shapes, new PointStream(store, written));
        lines.parse();
        return lines.rejected() == 0
                ? Response.empty(204)
                : error(
                        request,
                        400,
                        "partial write: " + String.join("; ", lines.problems()) + "; dropped=" + lines.rejected());
    }

    /** In InfluxDB, a retention policy or an organization keeps points apart just as well. Empty for none. */
    private static String database(Request request) {
        return (request.path().equals(V2) ? Stream.of("bucket", "org") : Stream.of("db", "rp"))
                .map(request::parameter)
                .filter(name -> !NO_NAMES.contains(name))
                .collect(Collectors.joining("/"));
    }

    /** The present millisecond as nanoseconds since 1970, or a little more, so that no two calls get the same. */
    private long arrival() {
        long nowNs = clock.millis() * 1_000_000;
        return lastArrival.updateAndGet(last -> last >= nowNs && last < nowNs + 1_000_000_000 ? last + 1 : nowNs);
    }

    /** Each version has its own form of errors. */
    private static Response error(Request request, int status, String message) {
        if (!request.path().equals(V2)) {
            return Response.json(status, Map.of("error", message));
        }
        String code = switch (status) {
            case 413 -> "request too large";
            case 503 -> "unavailable";
            case 405 -> "method not allowed";
            default -> "invalid";
        };
        return Response.json(status, Map.of("code", code, "message", message));
    }
}
