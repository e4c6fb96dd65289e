package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.model.Findings;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Migrator;
import io.slipway.pipeline.timeseries.storage.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.storage.installations.Placement;
import io.slipway.pipeline.timeseries.storage.installations.Registration;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses, creates and migrates the keyspace at a start. Only {@link #run} is not thread-safe. */
final class KeyspaceSetup {
    private static final Logger LOG = LoggerFactory.getLogger(KeyspaceSetup.class);
    private static final Duration LEASE_RETRY_INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_ATTEMPTS = 5;

    private final Program program;
    private final Placement placement;
    private final Registration registration;
    private final ProgramStatus status;
    private final String app;
    private final int replicas;
    private volatile @Nullable Keyspace opened;
    private volatile boolean created;
    private volatile Optional<String> damage = Optional.empty();
    private volatile Migrator.@Nullable Outcome outcome;
    private volatile List<String> warnings = List.of();

    KeyspaceSetup(
            Program program, Settings settings, Placement placement, Registration registration, ProgramStatus status) {
        this.program = program;
        this.placement = placement;
        this.registration = registration;
        this.status = status;
        app = settings.text("CASSANDRA_APP", "");
        replicas = settings.number("CASSANDRA_REPLICATION", 1, app.isEmpty() ? 1 : 0, 100);
    }

    /** Returns null after SIGTERM. */
    @Nullable
    Keyspace run(Cassandra cassandra) {
        var cluster = new ClusterPipelines(System.getenv());
        Keyspace keyspace = retry(() -> cassandra.keyspace(placement.choose(cassandra)));
        Integer copies = retry(() -> replicas > 0 ? replicas : cluster.copies(app));
        Boolean exists = keyspace == null ? null : retry(keyspace.installations()::isMigrated);
        if (keyspace == null || copies == null || exists == null) {
            return null;
        }
        opened = keyspace;
        created = !exists;
        awaitRepair(keyspace);
        Migrator.Outcome done = migrate(new Migrator(keyspace, copies), keyspace);
        if (done == null) {
            return null;
        }
        LOG.info(
                "keyspace {} is at version {} after {} migrations",
                keyspace.address().keyspace(),
                done.version(),
                done.run());
        outcome = done;
        warnings = List.of();
        return retry(() -> {
            if (replicas == 0) {
                keyspace.followNodes();
            }
            return keyspace;
        });
    }

    private <T> @Nullable T retry(Supplier<T> attempt) {
        return program.retry(attempt, StoreException.class, status);
    }

    /** Whether the keyspace was missing at this start. */
    boolean hasCreated() {
        return created;
    }

    Keyspace keyspace() {
        return Objects.requireNonNull(opened, "Cassandra has not answered yet");
    }

    /** A damaged keyspace, or the state of its conversion. */
    Findings findings() {
        Keyspace keyspace = opened;
        return new Findings(keyspace != null && isDamaged(keyspace) ? damage : Optional.empty(), warnings);
    }

    /** The fields of the status. */
    Map<String, @Nullable Object> counters() {
        Keyspace keyspace = opened;
        Migrator.Outcome done = outcome;
        var counters = new LinkedHashMap<String, @Nullable Object>();
        counters.put("keyspace", (keyspace == null ? placement.given() : keyspace.address()).keyspace());
        counters.put("migrationsRun", done == null ? 0 : done.run());
        counters.put("schemaVersion", done == null ? null : done.version());
        return counters;
    }

    /** It is healthy, because only such tasks are asked for their problems, and ready, because none can serve. */
    private void awaitRepair(Keyspace keyspace) {
        while (!program.isStopping() && isDamaged(keyspace)) {
            status.running();
            status.ready();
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

    private Migrator.@Nullable Outcome migrate(Migrator migrator, Keyspace keyspace) {
        var migration = new Migration(
                program,
                keyspace,
                status,
                () -> registration.record(keyspace.address(), keyspace.installations()),
                this::show);
        Retry.Attempts attempts = program.attempts();
        while (!program.isStopping()) {
            try {
                Migrator.Outcome done = retry(() -> migrator.migrate(migration));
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
        warnings = List.of(migration);
        status.running();
        status.setError(migration);
    }
}
