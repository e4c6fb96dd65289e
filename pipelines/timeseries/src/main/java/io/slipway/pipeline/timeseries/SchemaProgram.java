package io.slipway.pipeline.timeseries;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.installations.Placement;
import io.slipway.pipeline.timeseries.installations.Registration;
import io.slipway.pipeline.timeseries.kafka.KafkaUnavailableException;
import io.slipway.pipeline.timeseries.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.kafka.Topics;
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
import io.slipway.pipeline.timeseries.watch.LossWatch;
import io.slipway.pipeline.timeseries.watch.TopicWatch;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program that creates the keyspace and its tables. It keeps running afterwards to report its status, watches
 * the topic, compacts, and removes points that are older than their retention.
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
    private final LossWatch losses;
    private final Registration registration;
    private final RetentionRules rules;
    private final List<String> alsoFor;
    private final StorageKeeper keeper;
    private final ClusterPipelines cluster = new ClusterPipelines(System.getenv());
    private volatile StoreAddress store;
    private volatile Migrator.@Nullable Outcome outcome;
    private volatile List<String> retentionWarnings = List.of();

    private SchemaProgram(Program program, Settings settings) {
        this.program = program;
        placement = Placement.from(settings, System.getenv());
        store = placement.given();
        rules = RetentionRules.from(settings);
        alsoFor = settings.list("RETENTION_ALSO_FOR");
        registration = new Registration(
                placement, Set.copyOf(settings.list("KAFKA_TOPIC")), settings.text("RETENTION", ""), System.getenv());
        watch = new TopicWatch(settings, placement.name(), System.getenv(), InstantSource.system());
        losses = new LossWatch(settings, placement.name());
        keeper = new StorageKeeper(settings, placement);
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
        settings.check();
        program.closeAtEnd(metrics.listen(address));

        program.closeAtEnd(WebServer.start(address, status, this::counters, metrics.before(this::respond)));
        if (questionsPort != address.port()) {
            var plan = new ConvertPlan(keeper, () -> registration.others(store, keeper.store()), System.getenv());
            program.closeAtEnd(plan.listen(address.host(), questionsPort, status, this::warnings));
        }
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        Keyspace keyspace = program.retry(
                () -> cassandra.keyspace(registration.choose(cassandra, () -> topicWasRead(settings))),
                StoreException.class,
                status);
        Integer copies =
                program.retry(() -> replicas > 0 ? replicas : cluster.copies(app), StoreException.class, status);
        StorageFormat format =
                keyspace == null ? null : program.retry(() -> format(keyspace), StoreException.class, status);
        if (keyspace == null || copies == null || format == null) {
            return;
        }
        store = keyspace.address();
        Migrator.Outcome done = migrate(new Migrator(keyspace, copies, format), keyspace);
        if (done != null) {
            LOG.info("keyspace {} is at version {} after {} migrations", store.keyspace(), done.version(), done.run());
            maintain(done, cassandra, keyspace);
            program.awaitStop();
        }
    }

    /** A keyspace with tables keeps its format, so its programs start without an answer from the masters. */
    private StorageFormat format(Keyspace keyspace) {
        return keeper.format(() -> keyspace.tables().contains("tags") ? 0 : cluster.formatLevel());
    }

    private boolean topicWasRead(Settings settings) {
        TopicAddress address = TopicAddress.from(settings, settings.text("KAFKA_BOOTSTRAP_SERVERS", ""));
        String app = settings.text("KAFKA_APP", "");
        String problem = "no broker is ready to tell whether an earlier installation has read topic " + address.topic()
                + "; start Kafka, or set the option cassandra.keyspace";
        if (app.isEmpty() && address.servers().isEmpty()) {
            throw new IllegalStateException(problem);
        }
        try (var topics = new Topics(app.isEmpty() ? address : address.at(cluster.brokers(app)))) {
            return topics.wereUsed();
        } catch (StoreException | IllegalStateException | KafkaUnavailableException e) {
            throw new StoreException(StoreException.Kind.RETRY, problem + " (" + e.getMessage() + ")", e);
        }
    }

    private Response respond(Request request) {
        return switch (request.path()) {
            case "/storage" -> keeper.report();
            case "/questions/show-warnings" -> Response.json(200, Map.of("yes", true, "reason", warnings()));
            default -> Response.error(404, "unknown path " + request.path());
        };
    }

    /** The answer to the leader's question for the list of problems. */
    private String warnings() {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        Stream.of(watch.warnings(), retentionWarnings, keeper.warnings(), losses.warnings())
                .flatMap(List::stream)
                .forEach(report.putArray("warnings")::add);
        return report.toString();
    }

    /** The lasting work on the keyspace. */
    private void maintain(Migrator.Outcome migrated, Cassandra cassandra, Keyspace keyspace) {
        PointStore points = program.openStore(cassandra, store, status);
        if (points == null || program.retry(() -> keeper.prepare(points), StoreException.class, status) == null) {
            return;
        }
        outcome = migrated;
        status.done();
        Daemons.start("upkeep", () -> keeper.run(program));
        program.closeAtEnd(watch.start(points.watchTables(), () -> placement.group(keyspace)));
        program.closeAtEnd(losses.start(points.losses(), points.watchTables(), true));
        if (!rules.rules().isEmpty()) {
            expire(points);
        }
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
                    long rollUps = new Expiry(points, shared).run(nowMs);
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
        Retry.Attempts attempts = program.attempts();
        while (!program.isStopping()) {
            try {
                Migrator.Outcome done = program.retry(
                        () -> migrator.migrate(
                                () -> registration.record(store, keyspace.installations()),
                                cql -> status.waiting("creating the tables of keyspace " + store.keyspace())),
                        StoreException.class,
                        status);
                if (done != null) {
                    return done;
                }
                status.waiting("waiting for the lease of another migrator");
                program.pause(LEASE_RETRY_INTERVAL);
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

    private Map<String, @Nullable Object> counters() {
        Migrator.Outcome outcome = this.outcome;
        var counters = new LinkedHashMap<String, @Nullable Object>();
        counters.put("keyspace", store.keyspace());
        counters.put("migrationsRun", outcome == null ? 0 : outcome.run());
        counters.put("schemaVersion", outcome == null ? null : outcome.version());
        counters.put("done", outcome != null);
        counters.putAll(watch.counters());
        if (outcome != null) {
            counters.put("losses", keeper.store().losses().counts());
        }
        return counters;
    }
}
