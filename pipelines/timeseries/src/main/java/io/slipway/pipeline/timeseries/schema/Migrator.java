package io.slipway.pipeline.timeseries.schema;

import io.slipway.pipeline.timeseries.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.output.MigrateResult;
import org.jspecify.annotations.Nullable;

/**
 * Migrates a keyspace to the newest version of the tables. Also creates the keyspace and prevents concurrent
 * migrations, which Flyway does not do for Cassandra. Not thread-safe.
 */
public final class Migrator {
    private static final String MIGRATIONS = "classpath:io/slipway/pipeline/timeseries/schema";

    private final StoreAddress address;
    private final int replicas;
    private final String holder;

    /**
     * The result of a migration.
     *
     * @param run the number of migrations that were run
     * @param version the version of the tables now
     */
    public record Outcome(int run, String version) {}

    /**
     * @param replicas the replication factor if the keyspace has to be created
     * @param holder a unique name of this migrator
     */
    public Migrator(StoreAddress address, int replicas, String holder) {
        this.address = address;
        this.replicas = replicas;
        this.holder = holder;
    }

    /**
     * Migrates. Returns null if another migrator is working.
     *
     * @throws io.slipway.pipeline.timeseries.core.StoreException if Cassandra cannot be reached
     * @throws FlywayException if a migration fails
     */
    public @Nullable Outcome migrate() {
        return migrate(table -> {});
    }

    /** As {@link #migrate()}, but calls {@code first} when it has the lease. */
    public @Nullable Outcome migrate(Consumer<InstallationTable> first) {
        try (Keyspace keyspace = Keyspace.open(address)) {
            keyspace.create(replicas);
            if (!keyspace.lease(holder)) {
                return null;
            }
            try {
                first.accept(keyspace.installations(address.keyspace()));
                return flyway();
            } finally {
                keyspace.release(holder);
            }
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
