package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.aggregation.Allowance;
import io.slipway.pipeline.timeseries.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.Placement;
import io.slipway.pipeline.timeseries.metrics.MetricsApi;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.pipeline.timeseries.serving.Queries;
import io.slipway.pipeline.timeseries.serving.Request;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program that serves KairosDB's API and the web page. */
public final class QueryProgram {
    private static final Logger LOG = LoggerFactory.getLogger(QueryProgram.class);

    private QueryProgram() {}

    public static void main(String[] arguments) {
        Program.main("query", program -> run(program, new Settings(arguments, System.getenv())));
    }

    private static void run(Program program, Settings settings) throws InterruptedException {
        WebServer.Address address = WebServer.Address.from(settings, 7180);
        Placement placement = Placement.from(settings, System.getenv());
        int maxPoints = settings.number("MAX_POINTS", Allowance.DEFAULT_VALUES, 1, Integer.MAX_VALUE);
        int timeoutSeconds = settings.number("QUERY_TIMEOUT_SECONDS", Queries.DEFAULT_TIMEOUT_SECONDS, 1, 86_400);
        var queries = new Queries(Duration.ofSeconds(timeoutSeconds), InstantSource.system());
        var api = new AtomicReference<@Nullable DataApi>();
        var metrics = new MetricsApi(settings, () -> counters(api.get(), queries));
        settings.check();
        var status = new ProgramStatus("query", InstantSource.system());
        program.closeAtEnd(metrics.listen(address));
        WebServer web = program.closeAtEnd(WebServer.start(
                address,
                status,
                () -> counters(api.get(), queries),
                queries,
                metrics.before(request -> respond(api.get(), request, status))));
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        Keyspace keyspace =
                program.retry(() -> cassandra.keyspace(placement.store(cassandra)), StoreException.class, status);
        PointStore store = keyspace == null ? null : Migration.await(program, keyspace, status);
        if (store != null) {
            Path folder = Path.of(System.getProperty("java.io.tmpdir"));
            api.set(program.closeAtEnd(new DataApi(
                    store, store.rollups(), store.sinkReports(), InstantSource.system(), status, maxPoints, folder)));
            status.running();
            LOG.info("serving the page at http://{}:{}/", address.host(), web.port());
            program.awaitStop();
        }
    }

    private static Response respond(@Nullable DataApi api, Request request, ProgramStatus status) {
        return api == null ? Response.error(503, String.valueOf(status.unhealthy())) : api.respond(request);
    }

    private static Map<String, Object> counters(@Nullable DataApi api, Queries queries) {
        var counters = new LinkedHashMap<String, Object>(api == null ? Map.of() : api.counters());
        counters.putAll(queries.counters());
        return counters;
    }
}
