package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import io.slipway.pipeline.timeseries.chunks.Upkeep;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.Layout;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Track;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.query.PointRemover;
import io.slipway.pipeline.timeseries.query.PointWriter;
import io.slipway.pipeline.timeseries.schema.Migrator;
import io.slipway.pipeline.timeseries.settings.Settings;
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

/** Rows, their conversion, and chunks on a real Cassandra, in a keyspace with the tables of release 0.1.0. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class PointStoreTest {
    @Test
    void keepsOldPointsAndAddsTheNewTables(Servers servers) {
        StoreAddress address = StoreAddress.from(new Settings(
                new String[0],
                Map.of("CASSANDRA_CONTACT_POINTS", servers.cassandra().address(), "CASSANDRA_KEYSPACE", "earlier")));
        createAsReleased(address);
        try (PointStore unmigrated = PointStore.open(address)) {
            assertThat(points(unmigrated, "crimes")).hasSize(1);
        }

        try (Keyspace keyspace = Keyspace.open(address);
                PointStore store =
                        PointStore.open(keyspace, new Migrator(keyspace, 1, StorageFormat.CHUNKS)::migrate)) {
            assertThat(store.storage().format()).isEqualTo(StorageFormat.ROWS);
            assertThat(points(store, "crimes")).containsExactly("district=008,type=THEFT id=7 5");
            new PointWriter(store).write(List.of(point("crimes", "district=008,id=7,type=THEFT", 5)));
            assertThat(points(store, "crimes")).hasSize(1);
            correctsAndDeletes(store);
            convertsWhilePointsChange(store, address);
            correctsAndDeletes(store);
            store.setLayout("crimes", Layout.PLAIN);
            assertThat(store.layouts().of("crimes")).isEqualTo(Layout.PLAIN);
        }
    }

    /** Without events: rows remember the deletion of an old version, and the map does not. */
    private static void convertsWhilePointsChange(PointStore store, StoreAddress address) {
        store.delete("m", QueryJson.FIRST_MS, QueryJson.LAST_MS, Selection.ANY_SERIES);
        var model = new PlainMap();
        var changes = new RandomChanges(new Random(1));
        Runnable change = () -> {
            Consumer<Storage> next = changes.next(RandomChanges.SERIES.subList(0, 3));
            next.accept(store.storage());
            next.accept(model);
            assertThat(PlainMap.read(store.storage(), Selection.ALL)).isEqualTo(model.expected(Selection.ALL));
        };
        IntStream.range(0, 10).forEach(i -> change.run());
        try (PointStore other = PointStore.open(address)) {
            repeatsADeletionThatOnlyReachedTheRows(store);
            assertThat(other.conversion().copy((done, total) -> change.run())).isPositive();
            assertThat(other.conversion().verify((done, total) -> change.run())).isZero();
            List<StoredPoint> missing = List.of(StoredPoint.read("m", Tags.parse("s=old"), "", 1, Value.of(7)));
            StoreException.await(store.conversion().rows().write(PlainMap.TRACK, missing));
            model.write(PlainMap.TRACK, missing);
            assertThat(other.conversion().verify((done, total) -> {})).isOne();
            other.conversion().dropRows();
            Upkeep upkeep = other.upkeep(Duration.ZERO, Duration.ZERO);
            for (int i = 0; i < 10; i++) {
                upkeep.run();
                change.run();
            }
            other.conversion().shareLog();
            for (int i = 0; i < 30; i++) {
                change.run();
                assertThat(PlainMap.read(other.storage().forQuery(), Selection.ALL))
                        .isEqualTo(model.expected(Selection.ALL));
                if (i % 3 == 0) {
                    upkeep.run();
                }
            }
            IntStream.range(0, 4).forEach(i -> upkeep.run());
            assertThat(upkeep.unsettled()).isZero();
            change.run();
        }
        assertThat(store.conversion().rows().exists()).isFalse();
        assertThat(points(store, "crimes")).containsExactly("district=008,type=THEFT id=7 5");
        store.delete("m", QueryJson.FIRST_MS, QueryJson.LAST_MS, Selection.ANY_SERIES);
    }

    /** Stops a conversion before its last bucket, which is not that of the crimes. */
    private static void repeatsADeletionThatOnlyReachedTheRows(PointStore store) {
        List<Point> unwanted = List.of(point("crimes", "district=008,id=8,type=THEFT", 6));
        new PointWriter(store).write(unwanted);
        assertThatThrownBy(() -> store.conversion().copy((done, total) -> {
                    if (done == total - 1) {
                        throw new IllegalStateException("stopped");
                    }
                }))
                .hasMessage("stopped");
        store.conversion()
                .rows()
                .delete(Track.pointsOf("crimes"), List.of(Deletion.between("district=008,type=THEFT", 6, 6)));

        var remover = new PointRemover(store);
        remover.remove(unwanted);

        assertThat(remover.found()).isOne();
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
