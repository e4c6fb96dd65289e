package io.slipway.pipeline.timeseries.server;

import io.slipway.client.ServiceReports;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Queries;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.model.Findings;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.Brokers;
import io.slipway.pipeline.timeseries.storage.installations.Placement;
import io.slipway.pipeline.timeseries.storage.installations.Registration;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.Deletions;
import io.slipway.universe.discovery.operation.OperationServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the pipeline, and starts its parts in their order. */
public final class Server {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    /** How long a start waits for its topic: that of a new pipeline, which may be installed together with Kafka. */
    private static final Duration FIRST_KAFKA_WAIT = Duration.ofMinutes(3);

    /** The same for other starts. Collectors and queries must not wait for a Kafka that is down. */
    private static final Duration KAFKA_WAIT = Duration.ofSeconds(10);

    /** The work of a process besides its API. The package 0.4.0 divides it between three apps. */
    public enum Role {
        TIMESERIES(7180, true, true),
        SCHEMA(7181, true, false),
        SINK(7183, false, true),
        QUERY(7180, false, false);

        private final int port;
        private final boolean ownsKeyspace;
        private final boolean readsKafka;

        Role(int port, boolean ownsKeyspace, boolean readsKafka) {
            this.port = port;
            this.ownsKeyspace = ownsKeyspace;
            this.readsKafka = readsKafka;
        }

        private String program() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Program program;
    private final Role role;
    private final ProgramStatus status;
    private final WebServer.Address address;
    private final Placement placement;
    private final Queries queries;
    private final int maxPoints;
    private final KeyspaceSetup setup;
    private final Keeper keeper;
    private final KafkaInput kafka;
    private final Wipe wipe;
    private volatile @Nullable DataApi api;
    private volatile @Nullable PointStore store;

    private Server(Program program, Role role, Settings settings) {
        this.program = program;
        this.role = role;
        status = new ProgramStatus(role.program(), InstantSource.system());
        address = WebServer.Address.from(settings, role.port);
        placement = Placement.from(settings, System.getenv());
        maxPoints = settings.number("MAX_POINTS", Allowance.DEFAULT_VALUES, 1, Integer.MAX_VALUE);
        int timeoutSeconds = settings.number("QUERY_TIMEOUT_SECONDS", Queries.DEFAULT_TIMEOUT_SECONDS, 1, 86_400);
        queries = new Queries(Duration.ofSeconds(timeoutSeconds), InstantSource.system());
        var brokers = Brokers.from(settings, System.getenv());
        var registration = new Registration(
                placement, Set.copyOf(settings.list("KAFKA_TOPIC")), settings.text("RETENTION", ""), System.getenv());
        setup = new KeyspaceSetup(program, settings, placement, registration, status);
        keeper = new Keeper(program, settings, placement, registration, brokers, role == Role.TIMESERIES);
        kafka = new KafkaInput(program, settings, placement, brokers);
        wipe = new Wipe(settings, placement);
    }

    /** Runs until the process ends. */
    public static void run(Role role, String[] arguments) {
        var settings = new Settings(arguments, System.getenv());
        Program.main(role.program(), program -> new Server(program, role, settings).run(settings));
    }

    private void run(Settings settings) throws InterruptedException {
        int questionsPort = settings.number("PORT_HEALTH", 0, 0, 65535);
        var metrics = new MetricsApi(settings, this::counters);
        boolean wipes = settings.text("SLIPWAY_WIPE", "").equals("true");
        settings.check();
        if (wipes) {
            wipe.run(program, address, status);
            return;
        }
        program.closeAtEnd(metrics.listen(address));
        WebServer web = program.closeAtEnd(
                WebServer.start(address, status, this::statusFields, queries, metrics.before(this::respond)));
        if (questionsPort != 0 && questionsPort != address.port()) {
            program.closeAtEnd(serveQuestions(questionsPort));
        }
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        Keyspace keyspace = role.ownsKeyspace
                ? setup.run(cassandra)
                : program.retry(() -> cassandra.keyspace(placement.store(cassandra)), StoreException.class, status);
        PointStore points = keyspace == null ? null : Migration.await(program, keyspace, status);
        if (keyspace == null
                || points == null
                || (role.ownsKeyspace && !keeper.start(keyspace, points, setup.hasCreated(), status))) {
            return;
        }
        store = points;
        Path folder = Path.of(System.getProperty("java.io.tmpdir"));
        api = program.closeAtEnd(new DataApi(
                points, points.rollups(), points.sinkReports(), InstantSource.system(), status, maxPoints, folder));
        status.running();
        LOG.info("serving the page at http://{}:{}/", address.host(), web.port());
        if (role.readsKafka) {
            program.closeAtEnd(kafka).start(keyspace, points, setup.hasCreated() ? FIRST_KAFKA_WAIT : KAFKA_WAIT);
        }
        status.ready();
        program.awaitStop();
    }

    private Response respond(Request request) {
        if (request.path().equals("/questions/show-warnings")) {
            return Response.json(200, Map.of("yes", true, "reason", warnings()));
        }
        DataApi data = api;
        PointStore points = store;
        if (data == null || points == null) {
            return Response.error(503, Objects.requireNonNullElse(status.error(), "starting"));
        }
        if (request.path().equals("/storage")) {
            return keeper.storage(points);
        }
        return KafkaInput.serves(request.path()) ? kafka.respond(request) : data.respond(request);
    }

    /** The leader asks at a port without a login. */
    private AutoCloseable serveQuestions(int port) {
        Map<String, String> environment = System.getenv();
        HealthServer server = HealthServer.start(address.host(), port, () -> Optional.ofNullable(status.unhealthy()));
        OperationServer.serve(
                server,
                environment,
                environment.getOrDefault("MARATHON_APP_ID", ""),
                Integer.parseInt(environment.getOrDefault("SLIPWAY_INSTANCE_INDEX", "0")),
                Map.of(
                        "show-warnings",
                        (values, progress) -> warnings(),
                        Deletions.REPORT,
                        (query, progress) -> deletions(Deletions.values(query))));
        return server;
    }

    /** For the list of problems. */
    private String warnings() {
        Findings own = setup.findings();
        Findings kept = keeper.findings();
        List<String> all = Stream.of(
                        own.loss().stream(), kept.loss().stream(), own.warnings().stream(), kept.warnings().stream())
                .flatMap(some -> some)
                .toList();
        boolean critical = own.loss().isPresent() || kept.loss().isPresent();
        return new ServiceReports.Warnings(critical, all, Optional.empty(), Optional.empty())
                .json()
                .toString();
    }

    /** What a wipe or other options would delete. */
    private String deletions(Map<String, String> values) {
        PointStore points = Objects.requireNonNull(store, "the keyspace is not migrated yet");
        return values.containsKey("wipe")
                ? wipe.report(setup.keyspace(), points)
                : keeper.deletions(setup.keyspace(), points, values);
    }

    /** Those that are there without waiting. */
    private Map<String, @Nullable Object> counters() {
        var counters = new LinkedHashMap<String, @Nullable Object>(setup.counters());
        DataApi data = api;
        counters.put("done", data != null);
        counters.putAll(data == null ? Map.of() : data.counters());
        counters.putAll(queries.counters());
        counters.putAll(keeper.counters());
        counters.putAll(kafka.counters());
        return counters;
    }

    private Map<String, @Nullable Object> statusFields() {
        Map<String, @Nullable Object> fields = counters();
        kafka.lag().ifPresent(lag -> fields.put("lag", lag));
        Stream.of(status.error(), kafka.error(), keeper.error())
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(error -> fields.put("lastError", error));
        return fields;
    }
}
