package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations on real Cassandra nodes, and restorations into another number of nodes. */
@LongTest(guards = "cassandra")
@SystemTest(part = Part.SERVICES)
class CassandraOperationsSystemTest {
    @TempDir
    Path folder;

    @Test
    void backupsOfTwoNodesAndOfOneAreRestoredIntoTheOther() throws Exception {
        String backups = "'backup':{'location':'" + Files.createDirectories(folder.resolve("backups")) + "'}";
        try (Cluster cluster = new Cluster(folder)) {
            List<PackagedNode> two = cluster.install(
                    "cassandra", "{'node':{'count':2},'cassandra':{'ring-delay-ms':2000}," + backups + "}");
            PackagedNode one = cluster.install("cassandra", "{'service':{'name':'copy'}," + backups + "}", "copy")
                    .get(0);
            for (PackagedNode node : two) {
                cluster.start(node);
            }
            cluster.start(one);
            for (PackagedNode node : List.of(two.get(0), two.get(1), one)) {
                node.awaitHealthy();
            }
            try (CqlSession session = CassandraSystemTest.session(two.get(0));
                    CqlSession copy = CassandraSystemTest.session(one)) {
                CassandraSystemTest.createTable(session, 1);
                CassandraSystemTest.write(session, 0, 500);
                for (PackagedNode node : two) {
                    assertThat(cluster.run(node, "repair", Map.of())).startsWith("repaired");
                    assertThat(cluster.run(node, "cleanup", Map.of())).startsWith("deleted the rows");
                    assertThat(cluster.run(node, "compact", Map.of())).startsWith("compacted 1 tables");
                    assertThat(cluster.run(node, "backup", Map.of("name", "a"))).startsWith("backed up");
                }
                assertThat(cluster.run(two.get(0), "repair-status", Map.of())).contains("last repairs: node");

                Map<String, String> first = Map.of("name", "a", "service", "/cassandra");
                assertThat(cluster.run(one, "prepare-restore", first)).contains("from 2 nodes into 1");
                assertThat(cluster.run(one, "restore", first)).contains("of 2 nodes of the backup");
                assertThat(CassandraSystemTest.rows(copy)).isEqualTo(500);

                CassandraSystemTest.write(copy, 500, 800);
                assertThat(cluster.run(one, "backup", Map.of("name", "b"))).startsWith("backed up");
                Map<String, String> second = Map.of("name", "b", "service", "copy");
                assertThat(cluster.run(two.get(1), "prepare-restore", second)).contains("table k.t has rows");
                session.execute("DROP KEYSPACE k");
                assertThat(cluster.run(two.get(1), "prepare-restore", second)).contains("from 1 nodes into 2");
                for (PackagedNode node : two) {
                    assertThat(cluster.run(node, "restore", second)).startsWith("restored");
                }
                assertThat(CassandraSystemTest.rows(session)).isEqualTo(800);
                for (PackagedNode node : two) {
                    assertThat(cluster.run(node, "cleanup", Map.of("keyspace", "k")))
                            .startsWith("deleted the rows that belong to other nodes: 0 bytes");
                }
                assertThat(CassandraSystemTest.rows(session))
                        .as("each node has only its own rows")
                        .isEqualTo(800);
            }
        }
    }
}
