package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Lease;
import io.slipway.pipeline.timeseries.storage.cassandra.Migrator;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** New keyspaces on a real Cassandra, compared with one whose migration nothing has disturbed. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class FirstStartTest {
    private static String cassandra;
    private static CqlSession session;
    private static Map<String, String> migrated;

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
        try (Keyspace keyspace = Keyspace.open(address("undisturbed"))) {
            new Migrator(keyspace, 1).migrate(new Migrator.Caller() {});
        }
        migrated = tables("undisturbed");
    }

    @AfterAll
    static void disconnect() {
        session.close();
    }

    @Test
    void hasNoTablesOfRows() {
        assertThat(migrated)
                .containsKeys("storage", "tags")
                .doesNotContainKeys("points", "series_ends", "series", "buckets");
    }

    /** Each migrator gets one statement further than the last, which has left a failed migration in the history. */
    @Test
    @LongTest(guards = "timeseries")
    void endsWithTheSameTablesIfItIsInterruptedAfterEachStatement() {
        try (Keyspace keyspace = Keyspace.open(address("interrupted"))) {
            int interruptions = 0;
            while (!migratesWithOneMoreTable(keyspace)) {
                assertThatThrownBy(() -> PointStore.open(keyspace)).isInstanceOf(StoreException.class);
                assertThat(++interruptions).isLessThan(30);
            }

            assertThat(interruptions).isGreaterThan(12);
            assertThat(tables("interrupted")).isEqualTo(migrated);
            PointStore.open(keyspace).close();
        }
    }

    private static boolean migratesWithOneMoreTable(Keyspace keyspace) {
        keyspace.create(1);
        int before = keyspace.tables().size();
        try {
            return new Migrator(keyspace, 1).migrate(new Migrator.Caller() {
                        @Override
                        public void changingTables() {
                            if (keyspace.tables().size() > before) {
                                throw new CancellationException();
                            }
                        }
                    })
                    != null;
        } catch (FlywayException e) {
            assertThat(e).hasRootCauseInstanceOf(CancellationException.class);
            return false;
        }
    }

    @Test
    void changesNothingWithoutTheLease() {
        try (Keyspace keyspace = Keyspace.open(address("leased"))) {
            keyspace.create(1);
            var migrator = new Migrator(keyspace, 1);
            try (Lease other = Objects.requireNonNull(Lease.acquire(keyspace, "other"))) {
                assertThat(migrator.migrate(new Migrator.Caller() {})).isNull();
                other.renew();
                assertThat(session.execute("SELECT TTL(holder) FROM leased.migrator"))
                        .as("the successor of a killed holder waits this long")
                        .singleElement()
                        .matches(row -> row.getInt(0) <= 20);
            }

            var loser = new Migrator.Caller() {
                @Override
                public void begin() {
                    session.execute("DELETE FROM leased.migrator WHERE name = 'schema' IF EXISTS");
                }
            };
            assertThatThrownBy(() -> migrator.migrate(loser)).hasStackTraceContaining("has run out");
            assertThat(keyspace.tables()).containsExactly("migrator");
        }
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

    private static StoreAddress address(String keyspace) {
        return StoreAddress.from(new Settings(
                new String[0], Map.of("CASSANDRA_CONTACT_POINTS", cassandra, "CASSANDRA_KEYSPACE", keyspace)));
    }
}
