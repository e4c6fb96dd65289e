package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.SinkReports;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code GET} {@value #PATH}: what is wrong with the sinks. Thread-safe. */
public final class SinksApi implements Endpoint {
    /** The only path. */
    public static final String PATH = "/api/v1/sinks";

    private final SinkReports reports;
    private final InstantSource clock;

    public SinksApi(SinkReports reports, InstantSource clock) {
        this.reports = reports;
        this.clock = clock;
    }

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Response.error(405, PATH + " does not support " + request.method() + ", expected GET");
        }
        try {
            Instant now = clock.instant();
            List<String> problems = reports.latest().stream()
                    .map(report -> report.trouble(now))
                    .flatMap(Optional::stream)
                    .sorted()
                    .collect(Collectors.toCollection(ArrayList::new));
            problems.addAll(reports.warnings());
            return Response.json(200, Map.of("problems", problems));
        } catch (StoreException e) {
            return Response.error(e.status(), String.valueOf(e.getMessage()));
        }
    }
}
