package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Migrator;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.OldPrograms;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a program in the migration of its keyspace: it runs the {@link Migrator}, or waits for it. Main thread
 * only.
 */
final class Migration implements Migrator.Caller {
    private static final Logger LOG = LoggerFactory.getLogger(Migration.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RESTORE_INTERVAL = Duration.ofSeconds(5);

    /** How long the other programs leave the migration to the schema program. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final InstantSource clock = InstantSource.system();
    private final Program program;
    private final Keyspace keyspace;
    private final ProgramStatus status;
    private final Runnable first;
    private final Consumer<String> reports;
    private Instant logDue = Instant.MIN;
    private @Nullable Instant stepInAt;

    /**
     * @param first is run when it has the lease
     * @param reports gets the state of a conversion that can take long
     */
    Migration(Program program, Keyspace keyspace, ProgramStatus status, Runnable first, Consumer<String> reports) {
        this.program = program;
        this.keyspace = keyspace;
        this.status = status;
        this.first = first;
        this.reports = reports;
    }

    /**
     * Waits until the keyspace is migrated, and opens it; null after SIGTERM. During an upgrade, a program can restart
     * while the schema program of the last release runs on. So if nobody migrates an existing keyspace, this does.
     */
    static @Nullable PointStore await(Program program, Keyspace keyspace, ProgramStatus status) {
        var migration = new Migration(program, keyspace, status, () -> {}, status::waiting);
        PointStore store = program.retry(migration::open, StoreException.class, status);
        if (store != null) {
            program.closeAtEnd(store);
            Daemons.start("restores", () -> endAfterRestore(program, store));
        }
        return store;
    }

    private PointStore open() {
        try {
            return PointStore.open(keyspace);
        } catch (StoreException e) {
            if (!isTimeToStepIn() || new Migrator(keyspace, 1).migrate(this) == null) {
                throw e;
            }
            return PointStore.open(keyspace);
        }
    }

    private boolean isTimeToStepIn() {
        Instant now = clock.instant();
        boolean due = stepInAt != null && now.isAfter(stepInAt);
        if (due || (stepInAt == null && keyspace.installations().isMigrated())) {
            stepInAt = now.plus(PATIENCE);
        }
        return due && keyspace.installations().isMigrated();
    }

    /** A restore can give the keyspace an earlier format. The next start of the program takes the usual path. */
    private static void endAfterRestore(Program program, PointStore store) {
        for (program.pause(RESTORE_INTERVAL); !program.isStopping(); program.pause(RESTORE_INTERVAL)) {
            try {
                if (!store.conversion().isDone()) {
                    LOG.error("the keyspace was emptied or restored from a backup; it is migrated at the next start");
                    System.exit(1);
                }
            } catch (StoreException e) {
                LOG.debug("cannot read the format of the keyspace: {}", e.getMessage());
            }
        }
    }

    @Override
    public void begin() {
        first.run();
    }

    @Override
    public void changingTables() {
        status.waiting("creating the tables of keyspace " + keyspace.address().keyspace());
    }

    @Override
    public Optional<String> obstacle() {
        return new OldPrograms(System.getenv()).find(keyspace);
    }

    @Override
    public void report(String state) {
        if (program.isStopping()) {
            throw new CancellationException();
        }
        reports.accept(state);
        if (clock.instant().isAfter(logDue)) {
            logDue = clock.instant().plus(LOG_INTERVAL);
            LOG.info(state);
        }
    }

    @Override
    public void pause(Duration time) {
        program.pause(time);
        logDue = Instant.MIN;
    }
}
