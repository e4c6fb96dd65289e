package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cassandra keeps every row, and serves all requests, while its nodes are changed under load. */
@LongTest(guards = {"cassandra", "services"})
@Timeout(value = 40, unit = TimeUnit.MINUTES)
@SystemTest(part = Part.SERVICES)
class CassandraLoadSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    @TempDir
    Path backups;

    private MasterFleet fleet;

    @BeforeEach
    void start() {
        fleet = MasterFleet.forDataServices(folder);
        fleet.start();
    }

    private void install(int replaceLostAfterSeconds) {
        install(3, replaceLostAfterSeconds);
    }

    private void install(int nodes, int replaceLostAfterSeconds) {
        fleet.run(
                "package",
                "install",
                "cassandra",
                "--wait",
                "--set=node.count=" + nodes,
                "--set=node.heap=192",
                "--set=node.replace-lost-after=" + replaceLostAfterSeconds,
                "--set=backup.location=" + backups,
                "--set=cassandra.ring-delay-ms=3000");
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    private QuorumClient client() {
        return client(3);
    }

    private QuorumClient client(int copies) {
        List<InetSocketAddress> nodes = fleet.frontDoor(0).running("cassandra").stream()
                .map(task -> new InetSocketAddress(
                        task.path("host").asText(), task.path("ports").path(0).asInt()))
                .toList();
        return new QuorumClient(nodes, copies);
    }

    private static void assertNothingIsLost(QuorumClient client) throws InterruptedException {
        Set<Integer> missing = client.stopAndFindMissing();
        System.out.println(client.summary());
        assertThat(missing).isEmpty();
        assertThat(client.failures()).isEmpty();
        assertThat(client.written()).isGreaterThan(500);
    }

    @Test
    void noRowIsLostWhileNodesAreRestartedKilledReplacedAddedAndRemoved() throws Exception {
        install(0);
        PlanFaults faults = new PlanFaults(fleet, "cassandra");
        try (QuorumClient client = client()) {
            client.start();
            assertThat(faults.run("restart", "{}")).hasSize(3);
            // At once, so that writes which the last node has missed would be left with one copy.
            fleet.run("service", "cassandra", "replace", "cassandra-1", "--yes", "--wait");
            assertThat(log(faults.tasks().get(1))).as("the data is copied once").contains("this node takes its place");
            assertThat(faults.run("replace", "{\"pod\":\"cassandra-0\"}"))
                    .startsWith("cassandra-0:[hand-over]", "cassandra-0:[replace]", "cassandra-0:[repair]");
            fleet.run("app", "scale", "cassandra", "4", "--wait");
            fleet.run("service", "cassandra", "plan", "start", "cleanup", "--wait");
            fleet.run("app", "scale", "cassandra", "3", "--wait");
            assertNothingIsLost(client);
        }
    }

    @Test
    void noRowIsLostWhileOneNodeBecomesThreeAndOneAgain() throws Exception {
        install(1, 0);
        try (QuorumClient client = client(1)) {
            client.execute("ALTER TABLE load.rows WITH comment = 'replicas follow the nodes'");
            client.execute("CREATE KEYSPACE shop WITH replication = {'class':'SimpleStrategy','replication_factor':1}");
            client.execute("CREATE TABLE shop.orders (a int PRIMARY KEY)");
            for (int row = 0; row < 100; row++) {
                client.execute("INSERT INTO shop.orders (a) VALUES (?)", row);
            }
            client.start();

            fleet.run("app", "scale", "cassandra", "3", "--wait");
            Slipway.await(
                    "three replicas", LIMIT, () -> replication(client, "load").contains("=3") ? true : null);
            service("plan show add-replicas --wait");
            assertThat(replication(client, "shop")).contains("=1");
            assertThat(fleet.frontDoor(0).cli("service cassandra replace cassandra-1 --yes --wait".split(" ")))
                    .satisfies(refused -> assertThat(refused.out() + refused.err())
                            .contains("shop has only one replica", "--only-copy"));
            service("plan start add-replicas -p keyspace=shop --wait");
            service("replace cassandra-1 --yes --wait");
            assertThat(client.execute("SELECT a FROM shop.orders").all()).hasSize(100);
            assertNothingIsLost(client);

            fleet.run("app", "scale", "cassandra", "1", "--wait");
            Slipway.await(
                    "one replica", LIMIT, () -> replication(client, "load").contains("=1") ? true : null);
            assertThat(client.stopAndFindMissing()).isEmpty();
        }
    }

    private void service(String words) {
        fleet.run(("service cassandra " + words).split(" "));
    }

    private static String replication(QuorumClient client, String keyspace) {
        return String.valueOf(client.execute(
                        "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = '" + keyspace + "'")
                .one()
                .getObject(0));
    }

    @Test
    void aBackupIsCompleteAlthoughEachStepOfItAndOfTheRestorationFails() throws Exception {
        install(0);
        PlanFaults faults = new PlanFaults(fleet, "cassandra");
        try (QuorumClient client = client()) {
            // Only Cassandra's own keyspaces are left out of a backup, not all with such a name.
            LargeRows rows = new LargeRows(client, "system_metrics");
            rows.write();
            client.start();
            assertThat(faults.run("backup", "{\"name\":\"monday\"}")).hasSize(3);
            client.execute("DROP KEYSPACE system_metrics");
            assertThat(faults.run("restore", "{\"name\":\"monday\",\"keyspace\":\"system_metrics\"}"))
                    .hasSize(4);
            assertThat(rows.wrong()).isEmpty();
            assertNothingIsLost(client);
        }
    }

    @Test
    void noRowIsLostWhileFilesAreCleanedUpAndUpgraded() throws Exception {
        install(0);
        PlanFaults faults = new PlanFaults(fleet, "cassandra");
        try (QuorumClient client = client()) {
            client.start();
            assertThat(faults.run("cleanup", "{}")).hasSize(3);
            assertThat(faults.run("upgrade", "{}")).hasSize(4);
            assertNothingIsLost(client);
        }
    }

    @Test
    void aNodeWhoseMachineIsLostIsReplacedWithoutAnOperator() throws Exception {
        install(5);
        try (QuorumClient client = client()) {
            client.start();
            Slipway.await("the first rows", LIMIT, () -> client.written() > 500 ? true : null);
            assertThat(new PlanFaults(fleet, "cassandra").loseAMachine())
                    .contains("skipped, because the node is not healthy", "repaired ");
            assertNothingIsLost(client);
        }
    }

    private String log(String task) {
        return fleet.run("app", "log", "cassandra", "--stderr", "-n", "500", "--task", task)
                .out();
    }
}
