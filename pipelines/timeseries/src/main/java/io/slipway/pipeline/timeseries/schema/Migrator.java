package io.slipway.pipeline.timeseries.schema;

import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.Lease;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.output.MigrateResult;
import org.jspecify.annotations.Nullable;

/**
 * Brings a keyspace to the newest version of the tables: a new one by its {@link Baseline}, others with Flyway. Also
 * creates the keyspace and prevents concurrent migrations, which Flyway does not do for Cassandra. Not thread-safe.
 */
public final class Migrator {
    private static final String MIGRATIONS = "classpath:io/slipway/pipeline/timeseries/schema";

    private final Keyspace keyspace;
    private final StoreAddress address;
    private final int replicas;
    private final StorageFormat format;
    private final String holder = UUID.randomUUID().toString();

    /**
     * The result of a migration.
     *
     * @param run the number of migrations that were run
     * @param version the version of the tables now
     */
    public record Outcome(int run, String version) {}

    /**
     * @param replicas the replication factor if the keyspace has to be created
     * @param format that of a new keyspace
     */
    public Migrator(Keyspace keyspace, int replicas, StorageFormat format) {
        this.keyspace = keyspace;
        address = keyspace.address();
        this.replicas = replicas;
        this.format = format;
    }

    /**
     * Migrates. Returns null if another migrator is working.
     *
     * @throws io.slipway.pipeline.timeseries.core.StoreException if Cassandra cannot be reached
     * @throws FlywayException if a migration fails
     */
    public @Nullable Outcome migrate() {
        return migrate(() -> {}, cql -> {});
    }

    /**
     * As {@link #migrate()}.
     *
     * @param first is called when it has the lease
     * @param step is called before each statement that sets up a new keyspace
     */
    public @Nullable Outcome migrate(Runnable first, Consumer<String> step) {
        keyspace.create(replicas);
        try (Lease lease = Lease.acquire(keyspace, holder)) {
            if (lease == null) {
                return null;
            }
            first.run();
            var baseline = new Baseline(keyspace);
            if (baseline.isReached()) {
                return new Outcome(0, Baseline.VERSION);
            }
            if (!baseline.applies()) {
                lease.prolong();
                return flyway();
            }
            keyspace.change(baseline.statements(format), step.andThen(cql -> lease.renew()));
            return new Outcome(Baseline.SCRIPTS.size(), Baseline.VERSION);
        }
    }

    private Outcome flyway() {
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

    private String url() {
        String nodes = address.contactPoints().stream()
                .map(node -> node.getHostString() + ":" + node.getPort())
                .collect(Collectors.joining("--"));
        return "jdbc:cassandra://" + nodes + "/" + address.keyspace() + "?localdatacenter=" + address.datacenter()
                + "&requesttimeout=60000&connecttimeout=10000&consistency=LOCAL_QUORUM";
    }
}
