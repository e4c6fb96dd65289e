package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.retention.Expiry;
import io.slipway.pipeline.timeseries.retention.RetentionRules;
import io.slipway.pipeline.timeseries.schema.Migrator;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program that creates the keyspace and its tables. It keeps running afterwards to report its status, and removes
 * points that are older than their retention.
 */
public final class SchemaProgram {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaProgram.class);
    private static final Duration LEASE_RETRY_INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(6);

    private SchemaProgram() {}

    public static void main(String[] arguments) {
        Program.main("schema", program -> run(program, new Settings(arguments, System.getenv())));
    }

    private static void run(Program program, Settings settings) throws InterruptedException {
        WebServer.Address address = WebServer.Address.from(settings, 7181);
        StoreAddress store = StoreAddress.from(settings);
        int replicas = settings.number("CASSANDRA_REPLICATION", 1, 1, 100);
        RetentionRules retention = RetentionRules.from(settings);
        settings.check();
        var status = new ProgramStatus("schema", InstantSource.system());
        var outcome = new AtomicReference<Migrator.@Nullable Outcome>();
        program.closeAtEnd(WebServer.start(
                address,
                status,
                () -> counters(store, outcome.get()),
                request -> Response.error(404, "unknown path " + request.path())));
        var migrator = new Migrator(store, replicas, UUID.randomUUID().toString());
        Migrator.Outcome done = migrate(program, migrator, status);
        if (done != null) {
            LOG.info("keyspace {} is at version {} after {} migrations", store.keyspace(), done.version(), done.run());
            outcome.set(done);
            status.done();
            expire(program, store, retention, status);
            program.awaitStop();
        }
    }

    /** Applies the retention until the program is stopped. Returns at once if there is none. */
    private static void expire(Program program, StoreAddress address, RetentionRules rules, ProgramStatus status) {
        if (rules.rules().isEmpty()) {
            return;
        }
        PointStore store = program.retry(() -> PointStore.open(address), StoreException.class, status);
        if (store == null) {
            return;
        }
        status.done();
        var expiry = new Expiry(program.closeAtEnd(store), rules);
        while (!program.isStopping()) {
            try {
                long rollUps = expiry.run(InstantSource.system().millis());
                LOG.info("points beyond their retention were removed, {} roll-ups were written", rollUps);
                status.setError(null);
            } catch (StoreException e) {
                LOG.warn("the retention could not be applied, it will be repeated: {}", e.getMessage());
                status.setError(e.getMessage());
            }
            program.pause(EXPIRY_INTERVAL);
        }
    }

    private static Migrator.@Nullable Outcome migrate(Program program, Migrator migrator, ProgramStatus status) {
        Retry.Attempts attempts = program.attempts();
        while (!program.isStopping()) {
            try {
                Migrator.Outcome outcome = program.retry(migrator::migrate, StoreException.class, status);
                if (outcome != null) {
                    return outcome;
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

    private static Map<String, @Nullable Object> counters(StoreAddress store, Migrator.@Nullable Outcome outcome) {
        var counters = new LinkedHashMap<String, @Nullable Object>();
        counters.put("keyspace", store.keyspace());
        counters.put("migrationsRun", outcome == null ? 0 : outcome.run());
        counters.put("schemaVersion", outcome == null ? null : outcome.version());
        counters.put("done", outcome != null);
        return counters;
    }
}
