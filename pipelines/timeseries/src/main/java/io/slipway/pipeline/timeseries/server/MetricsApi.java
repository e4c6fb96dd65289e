package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code /metrics} of a program. It is also at a port that has no login and no data, because Prometheus sends no
 * password to tasks, and closed teams open that whole port to it. Thread-safe.
 */
public final class MetricsApi {
    private final int port;
    private final Supplier<? extends Map<String, ?>> counters;

    /** Reads {@code PORT_METRICS}. The fields in {@code counters} must be there without waiting. */
    public MetricsApi(Settings settings, Supplier<? extends Map<String, ?>> counters) {
        port = settings.number("PORT_METRICS", 0, 0, 65535);
        this.counters = counters;
    }

    /** Opens the port for metrics, if there is one. */
    public AutoCloseable listen(WebServer.Address main) {
        if (port == 0) {
            return () -> {};
        }
        var status = new ProgramStatus("metrics", InstantSource.system());
        status.running();
        return WebServer.start(
                new WebServer.Address(main.host(), port, main.names()),
                status,
                Map::of,
                before(request -> Response.error(404, "unknown path " + request.path() + ", expected /metrics")));
    }

    /** Serves the metrics, and leaves other paths to {@code others}. */
    public Endpoint before(Endpoint others) {
        return request -> request.path().equals("/metrics") ? metrics() : others.respond(request);
    }

    private Response metrics() {
        Map<String, ?> status = counters.get();
        byte[] text = Stream.of(Metric.values())
                .map(metric -> metric.lines(status))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        return new Response(200, "text/plain; version=0.0.4; charset=utf-8", out -> out.write(text));
    }
}
