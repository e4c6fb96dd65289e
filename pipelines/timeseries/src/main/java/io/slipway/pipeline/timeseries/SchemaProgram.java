package io.slipway.pipeline.timeseries;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.core.Installation;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.installations.Placement;
import io.slipway.pipeline.timeseries.installations.Registration;
import io.slipway.pipeline.timeseries.metrics.MetricsApi;
import io.slipway.pipeline.timeseries.retention.Expiry;
import io.slipway.pipeline.timeseries.retention.RetentionRules;
import io.slipway.pipeline.timeseries.retention.SharedRetention;
import io.slipway.pipeline.timeseries.schema.Migrator;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.pipeline.timeseries.serving.Request;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.pipeline.timeseries.watch.TopicWatch;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.Deletions;
import io.slipway.universe.discovery.operation.OperationServer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program that creates or migrates the keyspace. It keeps running afterwards to report its status, watches the
 * topic, compacts, and removes points that are older than their retention.
 */
public final class SchemaProgram {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaProgram.class);
    private static final Duration LEASE_RETRY_INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(6);
    private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(5);

    private final Program program;
    private final ProgramStatus status = new ProgramStatus("schema", InstantSource.system());
    private final Placement placement;
    private final TopicWatch watch;
    private final Registration registration;
    private final RetentionRules rules;
    private final List<String> alsoFor;
    private final StorageKeeper keeper;
    private final ClusterPipelines cluster = new ClusterPipelines(System.getenv());
    private final Wipe wipe;
    private final KeptRetention kept;
    private volatile @Nullable Keyspace opened;
    private volatile Optional<String> damage = Optional.empty();
    private volatile StoreAddress store;
    private volatile Migrator.@Nullable Outcome outcome;
    private volatile List<String> migrationWarnings = List.of();
    private volatile List<String> retentionWarnings = List.of();
    private volatile List<String> lateWarnings = List.of();

    private SchemaProgram(Program program, Settings settings) {
        this.program = program;
        placement = Placement.from(settings, System.getenv());
        store = placement.given();
        rules = RetentionRules.from(settings);
        alsoFor = settings.list("RETENTION_ALSO_FOR");
        registration = new Registration(
                placement, Set.copyOf(settings.list("KAFKA_TOPIC")), settings.text("RETENTION", ""), System.getenv());
        watch = new TopicWatch(settings, placement.name(), System.getenv(), InstantSource.system());
        keeper = new StorageKeeper(settings);
        wipe = new Wipe(settings, placement);
        kept = new KeptRetention(settings, placement.name());
    }

    public static void main(String[] arguments) {
        var settings = new Settings(arguments, System.getenv());
        Program.main("schema", program -> new SchemaProgram(program, settings).run(settings));
    }

    private void run(Settings settings) throws InterruptedException {
        WebServer.Address address = WebServer.Address.from(settings, 7181);
        int questionsPort = settings.number("PORT_HEALTH", address.port(), 0, 65535);
        String app = settings.text("CASSANDRA_APP", "");
        int replicas = settings.number("CASSANDRA_REPLICATION", 1, app.isEmpty() ? 1 : 0, 100);
        var metrics = new MetricsApi(settings, this::counters);
        boolean wipes = settings.text("SLIPWAY_WIPE", "").equals("true");
        settings.check();
        if (wipes) {
            wipe.run(program, address, status);
            return;
        }
        program.closeAtEnd(metrics.listen(address));

        program.closeAtEnd(WebServer.start(address, status, this::counters, metrics.before(this::respond)));
        if (questionsPort != address.port()) {
            program.closeAtEnd(serveWarnings(address.host(), questionsPort));
        }
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        Keyspace keyspace =
                program.retry(() -> cassandra.keyspace(placement.choose(cassandra)), StoreException.class, status);
        Integer copies =
                program.retry(() -> replicas > 0 ? replicas : cluster.copies(app), StoreException.class, status);
        Boolean exists = keyspace == null
                ? null
                : program.retry(() -> keyspace.installations().isMigrated(), StoreException.class, status);
        if (keyspace == null || copies == null || exists == null) {
            return;
        }
        store = keyspace.address();
        opened = keyspace;
        awaitRepair(keyspace);
        Migrator.Outcome done = migrate(new Migrator(keyspace, copies), keyspace);
        if (done != null) {
            LOG.info("keyspace {} is at version {} after {} migrations", store.keyspace(), done.version(), done.run());
            if (replicas == 0) {
                Boolean unused = program.retry(
                        () -> {
                            keyspace.followNodes();
                            return true;
                        },
                        StoreException.class,
                        status);
            }
            maintain(done, keyspace, !exists);
            program.awaitStop();
        }
    }

    /** It stays healthy, because only healthy tasks are asked for their problems. */
    private void awaitRepair(Keyspace keyspace) {
        while (!program.isStopping() && isDamaged(keyspace)) {
            status.running();
            status.setError(damage.orElse(null));
            program.pause(LEASE_RETRY_INTERVAL);
        }
    }

    private boolean isDamaged(Keyspace keyspace) {
        try {
            damage = keyspace.damage();
        } catch (StoreException e) {
            LOG.debug("cannot check the keyspace, so the last finding stays: {}", e.getMessage());
        }
        return damage.isPresent();
    }

    /** What a wipe or other options would delete. */
    private String deletions(Map<String, String> values) {
        PointStore points = keeper.store();
        List<Installation> others = registration.others(store, points);
        if (values.containsKey("wipe")) {
            return wipe.report(Objects.requireNonNull(opened), points);
        }
        var wanted = new SharedRetention(
                RetentionRules.orNone(values.getOrDefault("retention.rules", "")),
                others,
                List.of(values.getOrDefault("retention.also-for", "").strip().split(" *, *")));
        Optional<String> removed = new Expiry(points, wanted)
                .preview(
                        new SharedRetention(rules, others, alsoFor),
                        InstantSource.system().millis());
        return Deletions.report(removed.stream().toList(), List.of());
    }

    /** The leader asks at a port without a login. */
    private AutoCloseable serveWarnings(String host, int port) {
        Map<String, String> environment = System.getenv();
        HealthServer server = HealthServer.start(host, port, () -> Optional.ofNullable(status.unhealthy()));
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

    private Response respond(Request request) {
        return switch (request.path()) {
            case "/storage" -> outcome == null ? Response.error(503, String.valueOf(status.error())) : keeper.report();
            case "/questions/show-warnings" -> Response.json(200, Map.of("yes", true, "reason", warnings()));
            default -> Response.error(404, "unknown path " + request.path());
        };
    }

    /** The answer to the leader's question for the list of problems. */
    private String warnings() {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        Keyspace keyspace = opened;
        if ((keyspace != null && isDamaged(keyspace)) || keeper.loss().isPresent()) {
            report.put("critical", true);
        }
        Stream.of(
                        damage.stream().toList(),
                        keeper.loss().stream().toList(),
                        migrationWarnings,
                        watch.warnings(),
                        retentionWarnings,
                        keeper.warnings(),
                        lateWarnings)
                .flatMap(List::stream)
                .forEach(report.putArray("warnings")::add);
        return report.toString();
    }

    /** The lasting work on the keyspace. */
    private void maintain(Migrator.Outcome migrated, Keyspace keyspace, boolean created) {
        PointStore points = Migration.await(program, keyspace, status);
        if (points == null || !acceptRules(points, created)) {
            return;
        }
        keeper.use(points);
        migrationWarnings = List.of();
        outcome = migrated;
        status.done();
        Daemons.start("upkeep", () -> keeper.run(program));
        program.closeAtEnd(watch.start(points.watchTables(), () -> placement.group(keyspace)));
        if (!rules.rules().isEmpty()) {
            expire(points);
        }
    }

    /** Returns false if the program was stopped meanwhile. */
    private boolean acceptRules(PointStore points, boolean created) {
        Optional<String> refusal = program.retry(
                () -> kept.accept(
                        points,
                        created,
                        () -> review(points),
                        InstantSource.system().millis()),
                StoreException.class,
                status);
        if (refusal != null && refusal.isPresent()) {
            throw new SettingsException(List.of(refusal.get()));
        }
        return refusal != null;
    }

    /** Applies the retention until the program is stopped. */
    private void expire(PointStore points) {
        long dueMs = 0;
        while (!program.isStopping()) {
            try {
                SharedRetention shared = review(points);
                long nowMs = InstantSource.system().millis();
                if (nowMs >= dueMs) {
                    dueMs = nowMs + EXPIRY_INTERVAL.toMillis();
                    lateWarnings = List.of();
                    long rollUps = new Expiry(points, shared, this::warnOfLatePoints).run(nowMs);
                    LOG.info("points beyond their retention were removed, {} roll-ups were written", rollUps);
                    status.setError(null);
                }
            } catch (StoreException e) {
                LOG.warn("the retention could not be applied, it will be repeated: {}", e.getMessage());
                status.setError(e.getMessage());
                dueMs = 0;
            }
            program.pause(REVIEW_INTERVAL);
        }
    }

    private void warnOfLatePoints(String problem) {
        LOG.warn("{}", problem);
        lateWarnings = List.of(problem);
    }

    /** Finds the other users of the keyspace, and warns if they hold points back. */
    private SharedRetention review(PointStore points) {
        var shared = new SharedRetention(rules, registration.others(store, points), alsoFor);
        List<String> found =
                shared.warning(store.keyspace(), points.metricNames()).stream().toList();
        if (!found.equals(retentionWarnings)) {
            found.forEach(LOG::warn);
        }
        retentionWarnings = found;
        return shared;
    }

    private Migrator.@Nullable Outcome migrate(Migrator migrator, Keyspace keyspace) {
        var migration = new Migration(
                program, keyspace, status, () -> registration.record(store, keyspace.installations()), this::show);
        Retry.Attempts attempts = program.attempts();
        while (!program.isStopping()) {
            try {
                Migrator.Outcome done = program.retry(() -> migrator.migrate(migration), StoreException.class, status);
                if (done != null) {
                    return done;
                }
                status.waiting("waiting for the lease of another migrator");
                program.pause(LEASE_RETRY_INTERVAL);
            } catch (CancellationException stopped) {
                break;
            } catch (RuntimeException e) {
                if (attempts.count() == MAX_ATTEMPTS) {
                    status.failed(String.valueOf(e.getMessage()));
                    throw e;
                }
                LOG.warn("migration failed, attempt {} of {}: {}", attempts.count(), MAX_ATTEMPTS, e.getMessage());
                status.waiting("migration failed, retrying: " + e.getMessage());
                attempts.again();
            }
        }
        return null;
    }

    /** It is healthy meanwhile: a conversion can take longer than a start may, and only healthy tasks are asked. */
    private void show(String migration) {
        migrationWarnings = List.of(migration);
        status.running();
        status.setError(migration);
    }

    private Map<String, @Nullable Object> counters() {
        Migrator.Outcome outcome = this.outcome;
        var counters = new LinkedHashMap<String, @Nullable Object>();
        counters.put("keyspace", store.keyspace());
        counters.put("migrationsRun", outcome == null ? 0 : outcome.run());
        counters.put("schemaVersion", outcome == null ? null : outcome.version());
        counters.put("done", outcome != null);
        counters.putAll(watch.counters());
        return counters;
    }
}
