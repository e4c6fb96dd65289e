package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.FilesApi;
import io.slipway.pipeline.timeseries.ingest.kafka.watch.SinksApi;
import io.slipway.pipeline.timeseries.ingest.lines.InfluxApi;
import io.slipway.pipeline.timeseries.ingest.otlp.OtlpApi;
import io.slipway.pipeline.timeseries.ingest.remotewrite.RemoteWriteApi;
import io.slipway.pipeline.timeseries.model.SinkReports;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.rollups.Rollups;
import io.slipway.pipeline.timeseries.query.export.ExportApi;
import io.slipway.pipeline.timeseries.query.kairos.QueryApi;
import io.slipway.pipeline.timeseries.query.promql.PrometheusApi;
import io.slipway.pipeline.timeseries.query.promql.RemoteReadApi;
import io.slipway.pipeline.timeseries.query.rollups.RollupsApi;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The endpoints for points, by path. Thread-safe. */
final class DataApi implements Endpoint, AutoCloseable {
    private final QueryApi queries;
    private final FilesApi files;
    private final ExportApi export;
    private final InfluxApi influx;
    private final OtlpApi otlp;
    private final RemoteReadApi remoteRead;
    private final RemoteWriteApi remoteWrite;
    private final PrometheusApi prometheus;
    private final RollupsApi rollups;
    private final SinksApi sinks;
    private final Store store;
    private final LongAdder received = new LongAdder();

    DataApi(
            Store store,
            Rollups rollups,
            SinkReports reports,
            InstantSource clock,
            ProgramStatus status,
            int maxPoints,
            Path folder) {
        queries = new QueryApi(store, clock, status, maxPoints);
        files = new FilesApi(store, clock, folder);
        export = new ExportApi(store);
        influx = new InfluxApi(store, clock, received);
        otlp = new OtlpApi(store, received);
        remoteRead = new RemoteReadApi(store, maxPoints);
        remoteWrite = new RemoteWriteApi(store, received);
        prometheus = new PrometheusApi(store, clock, maxPoints);
        this.rollups = new RollupsApi(rollups);
        sinks = new SinksApi(reports, clock);
        this.store = store;
    }

    @Override
    public Response respond(Request request) {
        try {
            return route(request);
        } catch (StoreException e) {
            return Response.error(e.status(), String.valueOf(e.getMessage()));
        }
    }

    private Response route(Request request) {
        String path = request.path();
        if (path.equals(FilesApi.PREFIX) || path.startsWith(FilesApi.PREFIX + "/")) {
            return files.respond(request);
        }
        if (InfluxApi.PATHS.contains(path)) {
            return influx.respond(request);
        }
        if (OtlpApi.PATHS.contains(path)) {
            return otlp.respond(request);
        }
        if (PrometheusApi.serves(path)) {
            return prometheus.respond(request);
        }
        return switch (path) {
            case ExportApi.PATH -> export.respond(request);
            case RollupsApi.PATH -> rollups.respond(request);
            case SinksApi.PATH -> sinks.respond(request);
            case RemoteWriteApi.PATH -> remoteWrite.respond(request);
            case RemoteReadApi.PATH -> remoteRead.respond(request);
            default -> queries.respond(request);
        };
    }

    /** The fields of the status. */
    Map<String, Object> counters() {
        Map<String, Object> counters = queries.counters();
        counters.computeIfPresent("pointsWritten", (name, count) -> (long) count + received.sum());
        counters.put("pointsInFuture", store.pointsInFuture());
        return counters;
    }

    @Override
    public void close() {
        files.close();
    }
}
