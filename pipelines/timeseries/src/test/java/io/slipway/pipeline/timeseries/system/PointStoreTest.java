package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.PointRemover;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Migrator;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import io.slipway.pipeline.timeseries.testing.RandomChanges;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Chunks on a real Cassandra, in a keyspace that has had the tables and a point of release 0.1.0. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class PointStoreTest {
    @Test
    void keepsOldPointsAndAddsTheNewTables(Servers servers) {
        StoreAddress address = StoreAddress.from(new Settings(
                new String[0],
                Map.of("CASSANDRA_CONTACT_POINTS", servers.cassandra().address(), "CASSANDRA_KEYSPACE", "earlier")));
        createAsReleased(address);
        assertThatThrownBy(() -> PointStore.open(address)).hasMessageContaining("keyspace earlier is not migrated yet");

        try (Keyspace keyspace = Keyspace.open(address)) {
            assertThat(new Migrator(keyspace, 1).migrate(new Migrator.Caller() {}))
                    .isEqualTo(new Migrator.Outcome(4, "6"));
            try (PointStore store = PointStore.open(keyspace)) {
                assertThat(points(store, "crimes")).containsExactly("district=008,type=THEFT id=7 5");
                new PointWriter(store).write(List.of(point("crimes", "district=008,id=7,type=THEFT", 5)));
                assertThat(points(store, "crimes")).hasSize(1);
                compactsWhilePointsChange(store, address);
                correctsAndDeletes(store);
                store.setLayout("crimes", Layout.PLAIN);
                assertThat(store.layouts().of("crimes")).isEqualTo(Layout.PLAIN);
            }
        }
    }

    private static void compactsWhilePointsChange(PointStore store, StoreAddress address) {
        var model = new PlainMap();
        var changes = new RandomChanges(new Random(1));
        try (PointStore other = PointStore.open(address)) {
            Upkeep upkeep = other.upkeep(Duration.ZERO, Duration.ZERO);
            for (int i = 0; i < 40; i++) {
                Consumer<Storage> next = changes.next(RandomChanges.SERIES.subList(0, 3 + i % 2));
                next.accept(store.storage());
                next.accept(model);
                assertThat(PlainMap.read(store.storage(), Selection.ALL)).isEqualTo(model.expected(Selection.ALL));
                assertThat(PlainMap.read(other.storage().forQuery(), Selection.ALL))
                        .isEqualTo(model.expected(Selection.ALL));
                if (i % 3 == 0) {
                    upkeep.run();
                }
            }
            IntStream.range(0, 4).forEach(i -> upkeep.run());
            assertThat(upkeep.unsettled()).isZero();
        }
        store.delete("m", QueryJson.FIRST_MS, QueryJson.LAST_MS, Selection.ANY_SERIES);
    }

    private static void correctsAndDeletes(PointStore store) {
        var writer = new PointWriter(store);
        store.setLayout("m", new Layout(List.of("shop"), "id"));
        List<Point> loaded =
                List.of(point("m", "id=1,shop=a", 1), point("m", "id=2,shop=a", 2), point("m", "id=4,shop=a", 2));
        writer.write(List.of(point("m", "id=3,shop=b", 1), point("m", "id=3,shop=a", 2)));
        writer.write(loaded);
        writer.writeEnds(List.of(point("m", "shop=a", 9)));
        writer.removeSuperseded();
        new PointRemover(store).remove(loaded);
        assertThat(points(store, "m")).containsExactly("shop=a id=3 2");
        assertThat(ends(store)).containsExactly(9L);

        store.delete("m", QueryJson.FIRST_MS, QueryJson.LAST_MS, series -> true);
        store.unlist("m");
        assertThat(ends(store)).isEmpty();
        assertThat(store.listedMetrics()).containsExactly("crimes");

        writer.write(loaded);
        assertThat(points(store, "m")).hasSize(3);
        assertThat(store.listedMetrics()).containsExactly("crimes", "m");
    }

    private static void createAsReleased(StoreAddress address) {
        try (Keyspace keyspace = Keyspace.open(address)) {
            keyspace.create(1);
        }
        InetSocketAddress node = address.contactPoints().get(0);
        String url = "jdbc:cassandra://" + node.getHostString() + ":" + node.getPort()
                + "/earlier?localdatacenter=datacenter1&requesttimeout=60000&connecttimeout=60000";
        Flyway flyway = Flyway.configure()
                .dataSource(url, "", "")
                .locations("classpath:io/slipway/pipeline/timeseries/schema")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .target("3")
                .load();
        flyway.migrate();
        String series = "'crimes{district=008,type=THEFT}'";
        try (var connection = flyway.getConfiguration().getDataSource().getConnection();
                var cql = connection.createStatement()) {
            cql.execute(
                    "INSERT INTO points (series, bucket, at, detail, value) VALUES (" + series + ", 0, 5, 'id=7', 1)");
            cql.execute("INSERT INTO series (metric, bucket, series) VALUES ('crimes', 0, " + series + ")");
            cql.execute("INSERT INTO buckets (metric, bucket) VALUES ('crimes', 0)");
        } catch (java.sql.SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static Point point(String metric, String tags, long atMs) {
        return new Point(metric, Tags.parse(tags), atMs, Value.of(1));
    }

    private static List<String> points(Store store, String metric) {
        List<String> points = new ArrayList<>();
        store.read(
                metric,
                0,
                100,
                tags -> true,
                (series, detail, atMs, value) -> points.add(series + " " + detail + " " + atMs));
        return points;
    }

    private static List<Long> ends(Store store) {
        List<Long> ends = new ArrayList<>();
        store.readEnds("m", 0, 100, tags -> true, (series, detail, atMs, value) -> ends.add(atMs));
        return ends;
    }
}
