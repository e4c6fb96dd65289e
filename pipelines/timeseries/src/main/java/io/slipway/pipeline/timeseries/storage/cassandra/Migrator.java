package io.slipway.pipeline.timeseries.storage.cassandra;

import io.slipway.pipeline.timeseries.storage.Conversion;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.output.MigrateResult;
import org.jspecify.annotations.Nullable;

/**
 * The one way forward for a keyspace, whether it is new, of an earlier release or restored: Flyway brings its tables to
 * the newest version, and then a {@link Conversion} its points. It can be killed anywhere. Also creates the keyspace
 * and prevents concurrent migrations, which Flyway does not do for Cassandra. Not thread-safe.
 */
public final class Migrator {
    private static final String MIGRATIONS = "classpath:io/slipway/pipeline/timeseries/schema";
    private static final Duration OBSTACLE_PAUSE = Duration.ofSeconds(5);

    /** How long a writer of rows that the cluster does not show gets to write more. */
    private static final Duration WATCH_TIME = Duration.ofSeconds(60);

    private final Keyspace keyspace;
    private final StoreAddress address;
    private final int replicas;
    private final String holder = UUID.randomUUID().toString();

    /**
     * The result of a migration.
     *
     * @param run the number of migrations that were run
     * @param version the version of the tables now
     */
    public record Outcome(int run, String version) {}

    /** The program that migrates. Each method may throw to stop the migration. */
    public interface Caller {
        /** Is called when it has the lease. */
        default void begin() {}

        /** Is called before each step of Flyway. */
        default void changingTables() {}

        /** Why the points must not be converted now; empty if they may. */
        default Optional<String> obstacle() {
            return Optional.empty();
        }

        /** Gets the state of a conversion that can take long, as a sentence, and often the same. */
        default void report(String state) {}

        /** Waits before the conversion is tried again. */
        default void pause(Duration time) {}
    }

    /** @param replicas the replication factor if the keyspace has to be created */
    public Migrator(Keyspace keyspace, int replicas) {
        this.keyspace = keyspace;
        address = keyspace.address();
        this.replicas = replicas;
    }

    /**
     * Migrates. Returns null if another migrator is working.
     *
     * @throws io.slipway.pipeline.timeseries.model.StoreException if Cassandra cannot be reached
     * @throws FlywayException if a migration fails
     */
    public @Nullable Outcome migrate(Caller caller) {
        keyspace.create(replicas);
        try (Lease lease = Lease.acquire(keyspace, holder)) {
            if (lease == null) {
                return null;
            }
            caller.begin();
            Outcome outcome = changeTables(() -> {
                caller.changingTables();
                lease.renew();
            });
            try (PointStore store = PointStore.toConvert(keyspace)) {
                convert(store.conversion(), caller);
            }
            return outcome;
        }
    }

    private void convert(Conversion conversion, Caller caller) {
        String subject = "keyspace " + address.keyspace();
        while (true) {
            Optional<String> obstacle = conversion.isDone() ? Optional.empty() : caller.obstacle();
            if (obstacle.isPresent()) {
                caller.report(subject + " cannot be migrated yet: " + obstacle.get());
                caller.pause(OBSTACLE_PAUSE);
                continue;
            }
            long added = conversion.run((phase, done, total) -> caller.report(subject + " is being migrated from rows"
                    + " to chunks, and new tasks wait for that: " + done + " of " + total + " buckets are " + phase));
            if (added == 0) {
                return;
            }
            caller.report("the migration of " + subject + " has copied " + added + " more rows, and goes on when no"
                    + " new ones come; stop any program that still writes to the table points");
            caller.pause(WATCH_TIME);
        }
    }

    private Outcome changeTables(Runnable beforeStep) {
        // Otherwise the driver waits a second after each change of a table. The JDBC address has no option for it.
        System.setProperty("datastax-java-driver.advanced.metadata.schema.debouncer.window", "20 milliseconds");
        Flyway flyway = Flyway.configure(Migrator.class.getClassLoader())
                .dataSource(url(), address.user(), address.password())
                .locations(MIGRATIONS)
                .validateMigrationNaming(true)
                .failOnMissingLocations(true)
                // Because of the table for the lease, the keyspace is never empty.
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .callbacks(new BeforeSteps(beforeStep))
                .load();
        if (Arrays.stream(flyway.info().all())
                .anyMatch(migration -> migration.getState().isFailed())) {
            // A migration was interrupted. All of them can be repeated.
            flyway.repair();
        }
        MigrateResult result = flyway.migrate();
        String version = result.migrationsExecuted == 0 ? result.initialSchemaVersion : result.targetSchemaVersion;
        return new Outcome(result.migrationsExecuted, version == null ? "0" : version);
    }

    private record BeforeSteps(Runnable action) implements Callback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.BEFORE_BASELINE || event == Event.BEFORE_EACH_MIGRATE_STATEMENT;
        }

        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return true;
        }

        @Override
        public void handle(Event event, Context context) {
            action.run();
        }

        @Override
        public String getCallbackName() {
            return "lease";
        }
    }

    private String url() {
        String nodes = address.contactPoints().stream()
                .map(node -> node.getHostString() + ":" + node.getPort())
                .collect(Collectors.joining("--"));
        return "jdbc:cassandra://" + nodes + "/" + address.keyspace() + "?localdatacenter=" + address.datacenter()
                + "&requesttimeout=60000&connecttimeout=10000&consistency=LOCAL_QUORUM";
    }
}
