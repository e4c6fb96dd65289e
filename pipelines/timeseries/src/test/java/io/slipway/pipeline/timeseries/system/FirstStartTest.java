package io.slipway.pipeline.timeseries.system;

import static io.slipway.pipeline.timeseries.chunks.StorageFormat.CHUNKS;
import static io.slipway.pipeline.timeseries.chunks.StorageFormat.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.Lease;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.schema.Migrator;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** New keyspaces on a real Cassandra, compared with one that Flyway has migrated as release 0.3.0 does. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class FirstStartTest {
    private static final List<String> OF_ROWS = List.of("points", "series_ends", "series", "buckets");

    private static String cassandra;
    private static CqlSession session;
    private static Map<String, String> migrated;
    private static String version;

    @BeforeAll
    static void migrate(Servers servers) {
        cassandra = servers.cassandra().address();
        session = CqlSession.builder()
                .addContactPoints(address("any").contactPoints())
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofMinutes(1))
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofMinutes(1))
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .build())
                .build();
        try (Keyspace keyspace = Keyspace.open(address("by_flyway"))) {
            keyspace.create(1);
        }
        version = flyway("by_flyway").migrate().targetSchemaVersion;
        migrated = tables("by_flyway");
    }

    @AfterAll
    static void disconnect() {
        session.close();
    }

    @Test
    void endsWithChunksIfItIsInterruptedAfterEachStep() {
        try (Keyspace keyspace = Keyspace.open(address("interrupted"))) {
            List<String> steps = setUpStepByStep(keyspace, CHUNKS);

            assertThat(steps).noneMatch(cql -> cql.contains("DROP") || cql.contains(".points"));
            assertThat(tables("interrupted")).isEqualTo(withoutRows());
            assertThat(new Migrator(keyspace, 1, ROWS).migrate()).isEqualTo(new Migrator.Outcome(0, version));
            assertThat(format(keyspace)).isEqualTo(CHUNKS);
            assertThat(flyway("interrupted").migrate().migrationsExecuted)
                    .as("after a rollback, Flyway accepts the history and has nothing to do")
                    .isZero();
        }
    }

    @Test
    void endsWithRowsIfTheyAreWanted() {
        try (Keyspace keyspace = Keyspace.open(address("wants_rows"))) {
            setUpStepByStep(keyspace, ROWS);

            assertThat(tables("wants_rows")).isEqualTo(migrated);
            assertThat(new Migrator(keyspace, 1, CHUNKS).migrate()).isEqualTo(new Migrator.Outcome(0, version));
            assertThat(format(keyspace)).isEqualTo(ROWS);

            // Without its history and its tags it looks half created, but it has a point.
            session.execute("INSERT INTO wants_rows.points (series, bucket, at, detail) VALUES ('m{}', 0, 5, '')");
            session.execute("DROP TABLE wants_rows.tags");
            session.execute("DELETE FROM wants_rows.flyway_schema_history WHERE partition = 'flyway'");
            new Migrator(keyspace, 1, CHUNKS).migrate();

            assertThat(format(keyspace)).isEqualTo(ROWS);
            assertThat(keyspace.finds("SELECT at FROM %s.points")).isTrue();
        }
    }

    @Test
    void completesAKeyspaceWhoseFirstMigrationHasFailed() {
        try (Keyspace keyspace = Keyspace.open(address("half"))) {
            keyspace.create(1);
            flyway("half").baseline();
            session.execute("CREATE TABLE half.points (series text PRIMARY KEY)");
            session.execute("INSERT INTO half.flyway_schema_history (partition, installed_rank, version, success)"
                    + " VALUES ('flyway', 2, '1', false)");

            setUpStepByStep(keyspace, CHUNKS);

            assertThat(tables("half")).isEqualTo(withoutRows());
            assertThat(session.execute("SELECT version FROM half.flyway_schema_history"))
                    .extracting(row -> row.getString(0))
                    .containsExactly(version);
        }
    }

    @Test
    void changesNothingWithoutTheLease() {
        try (Keyspace keyspace = Keyspace.open(address("leased"))) {
            keyspace.create(1);
            var migrator = new Migrator(keyspace, 1, CHUNKS);
            try (Lease other = Objects.requireNonNull(Lease.acquire(keyspace, "other"))) {
                assertThat(migrator.migrate()).isNull();
                other.renew();
                assertThat(session.execute("SELECT TTL(holder) FROM leased.migrator"))
                        .as("the successor of a killed holder waits this long")
                        .singleElement()
                        .matches(row -> row.getInt(0) <= 20);
            }

            Runnable lose = () -> session.execute("DELETE FROM leased.migrator WHERE name = 'schema' IF EXISTS");
            assertThatThrownBy(() -> migrator.migrate(lose, cql -> {})).hasMessageContaining("has run out");
            assertThat(keyspace.tables()).containsExactly("migrator");
        }
    }

    /** Each migrator ends after one statement that none has run before. Returns the statements. */
    private static List<String> setUpStepByStep(Keyspace keyspace, StorageFormat format) {
        List<String> done = new ArrayList<>();
        while (true) {
            int before = done.size();
            try {
                assertThat(new Migrator(keyspace, 1, format).migrate(() -> {}, cql -> {
                            if (done.size() > before) {
                                throw new CancellationException();
                            }
                            if (!done.contains(cql)) {
                                done.add(cql);
                            }
                        }))
                        .isNotNull();
                assertThat(done).hasSizeGreaterThan(12);
                assertThat(format(keyspace)).isEqualTo(format);
                return done;
            } catch (CancellationException e) {
                assertUnusableOrFinal(keyspace, format);
            }
        }
    }

    /** The other programs start at the same time: they must wait, or find all tables and the final format. */
    private static void assertUnusableOrFinal(Keyspace keyspace, StorageFormat format) {
        if (keyspace.installations().isMigrated()) {
            assertThat(format(keyspace)).isEqualTo(format);
            assertThat(keyspace.tables())
                    .containsAll(withoutRows().keySet().stream()
                            .filter(name -> !name.startsWith("flyway"))
                            .toList());
        } else {
            assertThatThrownBy(() -> format(keyspace)).isInstanceOf(StoreException.class);
        }
    }

    private static StorageFormat format(Keyspace keyspace) {
        try (PointStore store = PointStore.open(keyspace, () -> {
            throw new AssertionError("a sink would migrate");
        })) {
            return store.storage().format();
        }
    }

    private static Map<String, String> withoutRows() {
        Map<String, String> tables = new TreeMap<>(migrated);
        OF_ROWS.forEach(tables::remove);
        return tables;
    }

    /** The definitions of all tables and indexes, with their options. */
    private static Map<String, String> tables(String keyspace) {
        Map<String, String> tables = new TreeMap<>();
        for (Row row : session.execute("DESCRIBE KEYSPACE " + keyspace)) {
            if (!"keyspace".equals(row.getString("type"))) {
                tables.put(
                        row.getString("name"), row.getString("create_statement").replace(keyspace + ".", ""));
            }
        }
        return tables;
    }

    /** With the options of release 0.3.0. */
    private static Flyway flyway(String keyspace) {
        System.setProperty("datastax-java-driver.advanced.metadata.schema.debouncer.window", "20 milliseconds");
        String options = "?localdatacenter=datacenter1&requesttimeout=60000&connecttimeout=60000";
        return Flyway.configure()
                .dataSource("jdbc:cassandra://" + cassandra + "/" + keyspace + options, "", "")
                .locations("classpath:io/slipway/pipeline/timeseries/schema")
                .validateMigrationNaming(true)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
    }

    private static StoreAddress address(String keyspace) {
        return StoreAddress.from(new Settings(
                new String[0], Map.of("CASSANDRA_CONTACT_POINTS", cassandra, "CASSANDRA_KEYSPACE", keyspace)));
    }
}
