package io.slipway.pipeline.timeseries.system;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * All tables and rows of keyspaces that releases wrote, from {@code DESCRIBE} and {@code SELECT JSON}. The files are
 * never replaced.
 *
 * <ul>
 *   <li>0.2.0 has rows: points, roll-ups of both kinds, a corrected event, the end of a series, a deleted metric, the
 *       report of a sink and Flyway's history.
 *   <li>0.3.0 has chunks, with the write time of each cell, because these decide later changes. Its blocks have points,
 *       summaries, events, roll-ups and the end of a series. Its log adds to them, and replaces and deletes some.
 *   <li>0.4.0 has written the same changes three times: 0.4.0-shared with the shared log, 0.4.0-rows as rows, and
 *       0.4.0-converting as rows whose conversion was killed within a bucket, before the last changes. The history of
 *       these has only a baseline, since that release created its tables without Flyway.
 * </ul>
 */
final class SavedKeyspace {
    static final Path FOLDER = Checkout.path("pipelines/timeseries/src/test/resources/saved");

    private SavedKeyspace() {}

    /** Loads the one with rows. */
    static void loadAs(String keyspace, Servers servers) throws IOException {
        load("0.2.0", keyspace, servers);
    }

    static void load(String release, String keyspace, Servers servers) throws IOException {
        String[] node = servers.cassandra().address().split(":");
        try (CqlSession session = CqlSession.builder()
                .addContactPoint(new InetSocketAddress(node[0], Integer.parseInt(node[1])))
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                        .build())
                .build()) {
            session.execute("DROP KEYSPACE IF EXISTS " + keyspace);
            for (String line : Files.readAllLines(FOLDER.resolve("keyspace-" + release + ".cql"))) {
                session.execute(line.replaceFirst("timeseries", keyspace));
            }
        }
    }
}
