package io.slipway.pipeline.timeseries.storage.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.system.Servers;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The partitions of one writer on a real Cassandra. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class SpreadLogTest {
    private static final long WRITER = ChunkTables.OWN_PARTITION + 7;

    /** Five a second for 40 s, so each partition has several turns and several pages. */
    private static final List<Long> VERSIONS =
            LongStream.rangeClosed(1, 200).mapToObj(i -> i * 200_000).toList();

    @Test
    void entriesFillAllPartitionsAndAreReadInTheOrderOfTheirVersions(Servers servers) {
        var settings =
                Map.of("CASSANDRA_CONTACT_POINTS", servers.cassandra().address(), "CASSANDRA_KEYSPACE", "spread");
        try (Keyspace keyspace = Keyspace.open(StoreAddress.from(new Settings(new String[0], settings)))) {
            new Migrator(keyspace, 1).migrate(new Migrator.Caller() {});
            var cql = new Cql(keyspace.session(), "spread");
            var tables = new CassandraChunkTables(cql);
            for (long version : VERSIONS) {
                byte[] entry = Long.toString(version).getBytes(StandardCharsets.UTF_8);
                StoreException.await(tables.appendShared(WRITER, version, entry));
            }

            assertThat(cql.all("SELECT DISTINCT writer, stripe FROM %s.shared_log"))
                    .hasSize(16);
            assertThat(StoreException.await(tables.sharedHeads())).containsEntry(WRITER, VERSIONS.getLast());
            for (int count : List.of(1, 2, 7, 79, 85, 170)) {
                List<Long> part = VERSIONS.subList(20, 20 + count);
                assertThat(read(tables, new Versions(part.getFirst(), part.getLast()), 999))
                        .isEqualTo(part);
            }
            var all = new Versions(0, Long.MAX_VALUE);
            assertThat(read(tables, all, 30)).isEqualTo(VERSIONS.subList(0, 30));

            tables.trimShared(WRITER, VERSIONS.get(149));
            assertThat(read(tables, all, 999)).isEqualTo(VERSIONS.subList(150, 200));
        }
    }

    private static List<Long> read(ChunkTables tables, Versions versions, int limit) {
        List<Long> found = new ArrayList<>();
        tables.readShared(WRITER, versions, (version, entry) -> {
            assertThat(entry).asString(StandardCharsets.UTF_8).isEqualTo(Long.toString(version));
            found.add(version);
            return found.size() < limit;
        });
        return found;
    }
}
