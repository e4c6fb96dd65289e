package io.slipway.universe.cassandra.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.cassandra.beans.FakeCassandra;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaintenanceTest {
    @TempDir
    Path folder;

    private final List<String> progress = new ArrayList<>();
    private FakeCassandra cassandra;
    private long free = 1 << 20;

    @BeforeEach
    void create() throws IOException {
        cassandra = new FakeCassandra(folder);
        cassandra.table("shop", "orders", 100, 200);
        cassandra.table("shop", "users", 50);
        cassandra.table("system_auth", "roles", 1);
    }

    private String run(String operation, Map<String, String> parameters) throws InterruptedException {
        NodeOperation found = new Maintenance(
                        new StorageService(cassandra.beans()), new Tables(cassandra.beans()), () -> free)
                .all()
                .get(operation);
        return Objects.requireNonNull(found, operation)
                .run(parameters, (done, total, unit) -> progress.add(done + " of " + total + " " + unit));
    }

    @Test
    void cleansUpOneTableAfterTheOther() throws Exception {
        assertThat(run("cleanup", Map.of())).contains("of 351 bytes");
        assertThat(cassandra.calls)
                .containsExactly("cleanup(shop,orders)", "cleanup(shop,users)", "cleanup(system_auth,roles)");
        assertThat(progress)
                .containsExactly("0 of 351 bytes", "300 of 351 bytes", "350 of 351 bytes", "351 of 351 bytes");
    }

    @Test
    void refusesACleanupWhileANodeJoins() {
        cassandra.joining = List.of("10.0.0.4:7000");
        assertThatThrownBy(() -> run("cleanup", Map.of()))
                .hasMessageContaining("must wait until no node joins or leaves")
                .hasMessageContaining("10.0.0.4:7000");
        assertThat(cassandra.calls).isEmpty();
    }

    @Test
    void needsSpaceForTheLargestFileOrForTheWholeTable() throws Exception {
        free = 250;
        assertThat(run("upgrade-sstables", Map.of("keyspace", "shop"))).contains("350 bytes");
        assertThatThrownBy(() -> run("compact", Map.of("table", "shop.orders")))
                .hasMessageContaining("compact of shop.orders needs 300 bytes of free disk space, and there are 250")
                .hasMessageContaining("clear-snapshots");
        assertThat(cassandra.calls).doesNotContain("compact(shop,orders)");
        free = 300;
        assertThat(run("compact", Map.of("table", "shop.orders"))).contains("1 tables with 300 bytes");
    }

    /** A node of an earlier version could not read the new files. */
    @Test
    void upgradesFilesOnceAllNodesRunTheSameVersion() throws Exception {
        cassandra.versions = Map.of("5.0.8", List.of("10.0.0.2:7000"), "5.0.9", List.of("10.0.0.1:7000"));
        for (String operation : List.of("check-versions", "upgrade-sstables")) {
            assertThatThrownBy(() -> run(operation, Map.of("keyspace", "shop")))
                    .hasMessageContaining("{5.0.8=[10.0.0.2:7000], 5.0.9=[10.0.0.1:7000]}");
        }
        assertThat(cassandra.calls).isEmpty();
        cassandra.versions = Map.of("5.0.9", List.of("10.0.0.1:7000", "10.0.0.2:7000"));
        assertThat(run("check-versions", Map.of())).isEqualTo("all nodes run Cassandra 5.0.9");
    }

    @Test
    void reportsWorkThatCassandraStopped() {
        cassandra.status = table -> table.equals("shop.users") ? 1 : 0;
        assertThatThrownBy(() -> run("cleanup", Map.of())).hasMessageContaining("cleanup of shop.users was stopped");
    }

    @Test
    void operatorStopsTheCompactionThatRuns() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        cassandra.status = table -> {
            started.countDown();
            try {
                never.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return 0;
        };
        AtomicReference<Throwable> end = new AtomicReference<>();
        Thread operation = new Thread(() -> {
            try {
                end.set(new AssertionError(run("cleanup", Map.of())));
            } catch (InterruptedException e) {
                end.set(e);
            }
        });
        operation.start();
        started.await();
        operation.interrupt();
        operation.join();
        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        assertThat(cassandra.calls).contains("stopCompaction(CLEANUP)").doesNotContain("cleanup(shop,users)");
        never.countDown();
    }

    @Test
    void acceptsTheNameOfTheNodeThatThePlanIsFor() throws Exception {
        assertThat(run("flush", Map.of("pod", "cassandra-1", "keyspace", "shop")))
                .startsWith("wrote");
        assertThatThrownBy(() -> run("flush", Map.of("pods", "cassandra-1")))
                .hasMessageContaining("flush has no parameter pods; it takes keyspace, pod");
    }

    @Test
    void repairsTheFirstRangesOfEachKeyspace() throws Exception {
        assertThat(run("repair", Map.of("keyspace", "shop"))).isEqualTo("repaired shop");
        assertThat(cassandra.calls)
                .containsExactly("repair(shop,{ignoreUnreplicatedKeyspaces=true, incremental=false,"
                        + " parallelism=parallel, primaryRange=true})");
        cassandra.repair = List.of("FAILED", "endpoint died");
        assertThatThrownBy(() -> run("repair", Map.of()))
                .hasMessageContaining("the repair of shop failed: [endpoint died]");
        cassandra.unreachable = List.of("10.0.0.2:7000");
        assertThatThrownBy(() -> run("repair", Map.of()))
                .hasMessageContaining("repair needs all nodes, and [10.0.0.2:7000] do not answer");
    }

    @Test
    void handsOverAllRangesOfAllKeyspaces() throws Exception {
        assertThat(run("hand-over", Map.of("pod", "cassandra-1"))).isEqualTo("repaired 2 keyspaces");
        assertThat(cassandra.calls).hasSize(2).allMatch(call -> call.contains("primaryRange=false"));
    }

    @Test
    void handOverRefusesValuesThatWouldFailAfterTheReplacement() {
        assertThatThrownBy(() -> run("hand-over", Map.of("keyspce", "shop")))
                .hasMessage("replace has no parameter keyspce; it takes keyspace, pod");
        assertThatThrownBy(() -> run("hand-over", Map.of("keyspace", "absent"))).hasMessageContaining("absent");
        assertThat(cassandra.calls).isEmpty();
    }

    @Test
    void snapshotHasKeyspacesOfClientsWhoseNamesResembleThoseOfCassandra() throws Exception {
        cassandra.keyspaces =
                List.of("system_auth", "system_distributed", "system_metrics", "system_traces", "systems");
        assertThat(run("snapshot", Map.of("name", "monday")))
                .isEqualTo("took the snapshot monday of [system_metrics, systems]");
    }

    @Test
    void repeatedSnapshotReplacesTheFirst() throws Exception {
        Map<String, String> monday = Map.of("name", "monday", "ttl", "3d");
        assertThat(run("snapshot", monday)).isEqualTo("took the snapshot monday of [shop]");
        assertThat(run("snapshot", monday)).isEqualTo("took the snapshot monday of [shop]");
        assertThat(cassandra.calls).hasSize(2).contains("snapshot(monday,{ttl=3d},[shop])");
        assertThat(run("clear-snapshots", Map.of("name", "sunday"))).isEqualTo("freed 0 bytes");
        assertThat(run("clear-snapshots", Map.of())).isEqualTo("freed 1000 bytes");
    }

    @Test
    void refusesInvalidParametersBeforeAnythingChanges() {
        assertThatThrownBy(() -> run("snapshot", Map.of())).hasMessageContaining("needs the parameter name");
        assertThatThrownBy(() -> run("snapshot", Map.of("name", "../x"))).hasMessageContaining("name is '../x'");
        assertThatThrownBy(() -> run("cleanup", Map.of("keyspaces", "shop")))
                .hasMessage("cleanup has no parameter keyspaces; it takes keyspace, table, pod");
        assertThatThrownBy(() -> run("flush", Map.of("keyspace", "shp")))
                .hasMessage("there is no keyspace 'shp', only [shop, system_auth]");
        assertThatThrownBy(() -> run("compact", Map.of("table", "orders")))
                .hasMessageContaining("expected keyspace.table, one of [shop.orders, shop.users]");
        assertThat(cassandra.calls).isEmpty();
    }
}
