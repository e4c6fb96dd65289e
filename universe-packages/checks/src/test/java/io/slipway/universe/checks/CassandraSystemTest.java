package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Cassandra nodes, and KairosDB on one, from the packages' templates. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"cassandra", "kairosdb"})
class CassandraSystemTest {
    @TempDir
    Path folder;

    static CqlSession session(PackagedNode node) {
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(node.host(), node.port("cql")))
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(60))
                        .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(60))
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofSeconds(60))
                        .build())
                .build();
    }

    static void createTable(CqlSession session, int copies) {
        session.execute("CREATE KEYSPACE k WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':"
                + copies + "}");
        session.execute("CREATE TABLE k.t (a int PRIMARY KEY, b int)");
    }

    static void write(CqlSession session, int from, int to) {
        for (int i = from; i < to; i++) {
            session.execute(SimpleStatement.newInstance("INSERT INTO k.t (a, b) VALUES (?, ?)", i, i)
                    .setConsistencyLevel(DefaultConsistencyLevel.QUORUM));
        }
    }

    static long rows(CqlSession session) {
        return rows(session, DefaultConsistencyLevel.QUORUM);
    }

    static long rows(CqlSession session, ConsistencyLevel copies) {
        return session.execute(SimpleStatement.newInstance("SELECT a FROM k.t").setConsistencyLevel(copies))
                .all()
                .size();
    }

    @Test
    void singleNodeKeepsItsRowsAfterAKillAndServesKairosDb() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            Path backups = Files.createDirectories(folder.resolve("backups"));
            PackagedNode node = cluster.install("cassandra", "{'backup':{'location':'" + backups + "'}}")
                    .get(0);
            cluster.start(node);
            node.awaitHealthy();
            try (CqlSession session = session(node)) {
                createTable(session, 1);
                session.execute("CREATE TABLE k.gone (a int PRIMARY KEY)");
                write(session, 0, 200);
            }
            node.kill();
            startAfterAKillInTheMiddleOfADrop(cluster, node);
            try (CqlSession session = session(node)) {
                assertThat(rows(session)).isEqualTo(200);
                assertRestoresDroppedColumns(cluster, node, session);
            }
            PackagedNode kairos = cluster.install("kairosdb", null).get(0);
            cluster.start(kairos);
            kairos.awaitHealthy();
            assertKairosAnswers(kairos);
            try (CqlSession session = session(node)) {
                assertThat(session.execute("SELECT replication FROM system_schema.keyspaces"
                                        + " WHERE keyspace_name = 'kairosdb'")
                                .one()
                                .getMap(0, String.class, String.class))
                        .as("as many copies as there are nodes")
                        .containsEntry("datacenter1", "1");
            }
            kairos.kill();
            assertThat(node.stop()).isEqualTo(143);
            assertThat(node.log()).contains("Announcing shutdown");
        }
    }

    /** A DROP is flushed for the columns before the tables. This puts the files of the tables back to before it. */
    private void startAfterAKillInTheMiddleOfADrop(Cluster cluster, PackagedNode node) throws Exception {
        Path tables;
        try (Stream<Path> all = Files.list(node.sandbox().resolve("data/data/system_schema"))) {
            tables = all.filter(one -> one.getFileName().toString().startsWith("tables-"))
                    .findFirst()
                    .orElseThrow();
        }
        Path before = folder.resolve("tables");
        Commands.run("cp", "-R", tables.toString(), before.toString());
        cluster.start(node);
        node.awaitHealthy();
        try (CqlSession session = session(node)) {
            session.execute("DROP TABLE k.gone");
        }
        node.kill();
        Files.move(tables, folder.resolve("flushed-tables"));
        Files.move(before, tables);

        cluster.start(node);
        node.awaitHealthy();
        assertThat(node.log()).contains("No partition columns found for table k.gone");
    }

    private static void assertRestoresDroppedColumns(Cluster cluster, PackagedNode node, CqlSession session)
            throws Exception {
        Map<String, String> backup = Map.of("name", "b");
        session.setSchemaMetadataEnabled(false); // the driver would wait a second after each change
        session.execute("CREATE TYPE k.place (city text)");
        session.execute("CREATE TABLE k.o (id int, n int, \"Old\" text, tags set<text> static, at frozen<place>,"
                + " again text, kept text, PRIMARY KEY (id, n))");
        session.execute("INSERT INTO k.o (id, n, \"Old\", tags, at, again, kept)"
                + " VALUES (1, 1, 'a', {'b'}, {city:'c'}, 'dropped', 'one')");
        cluster.run(node, "flush", Map.of());
        session.execute("ALTER TABLE k.o DROP (\"Old\", tags, at, again)");
        session.execute("ALTER TABLE k.o ADD again text");
        session.execute("CREATE INDEX by_again ON k.o (again) USING 'sai'");
        session.execute("INSERT INTO k.o (id, n, again, kept) VALUES (1, 2, 'new', 'two')");
        assertThat(cluster.run(node, "backup", backup)).startsWith("backed up");

        session.execute("ALTER TABLE k.o DROP kept");
        session.execute("ALTER TABLE k.o ADD kept text");
        assertThat(cluster.run(node, "prepare-restore", backup)).contains("kept of table k.o was dropped after");
        session.execute("DROP KEYSPACE k");
        assertThat(cluster.run(node, "prepare-restore", backup)).startsWith("ready");
        assertThat(cluster.run(node, "restore", backup)).as(node.log()).startsWith("restored");

        assertThat(session.execute("SELECT * FROM k.o").all())
                .extracting(row -> row.getFormattedContents())
                .containsExactly("[id:1, n:1, again:NULL, kept:'one']", "[id:1, n:2, again:'new', kept:'two']");
        assertThat(session.execute("SELECT n FROM k.o WHERE again = 'new'").all())
                .hasSize(1);
    }

    private static void assertKairosAnswers(PackagedNode kairos) throws Exception {
        String base = "http://" + kairos.endpoint("api") + "/api/v1/datapoints";
        String point = "[{\"name\":\"m\",\"timestamp\":1000,\"value\":42,\"tags\":{\"host\":\"a\"}}]";
        assertThat(post(base, point).statusCode()).isEqualTo(204);
        String query = "{\"start_absolute\":0,\"metrics\":[{\"name\":\"m\",\"tags\":{}}]}";
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        String answer = "";
        while (!answer.contains("[[1000,42]]")) {
            assertThat(System.nanoTime()).as(answer).isLessThan(end);
            answer = post(base + "/query", query).body();
        }
    }

    private static HttpResponse<String> post(String uri, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(uri))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Until the other nodes consider a node down, they may still send reads to it. */
    static long rowsAfterFailureDetection(CqlSession session, ConsistencyLevel copies) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        while (true) {
            try {
                return rows(session, copies);
            } catch (DriverException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    @Test
    void threeNodesOnTwoHostsSurviveReplacementAndScaleIn() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            List<PackagedNode> nodes =
                    cluster.install("cassandra", "{'node':{'count':3},'cassandra':{'ring-delay-ms':3000}}");
            for (PackagedNode node : nodes) {
                cluster.start(node);
            }
            for (PackagedNode node : nodes) {
                node.awaitHealthy();
            }
            assertThat(nodes.get(2).log()).contains("nodes 0 to 1 to serve before node 2 joins");
            try (CqlSession session = session(nodes.get(0))) {
                createTable(session, 3);
                write(session, 0, 100);
                nodes.get(2).kill();
                write(session, 100, 200);
                assertThat(rowsAfterFailureDetection(session, DefaultConsistencyLevel.QUORUM))
                        .isEqualTo(200);
                cluster.start(nodes.get(2));
                nodes.get(2).awaitHealthy();
            }
            nodes.get(0).kill();
            try (CqlSession session = session(nodes.get(2))) {
                assertThat(rowsAfterFailureDetection(session, DefaultConsistencyLevel.QUORUM))
                        .isEqualTo(200);
            }
            PackagedNode fresh = cluster.replace(nodes.get(0));
            cluster.start(fresh);
            fresh.awaitHealthy();
            assertThat(fresh.log()).contains("the node at " + nodes.get(0).endpoint("storage") + " has lost its data");
            try (CqlSession session = session(fresh)) {
                session.execute("CREATE KEYSPACE single WITH replication ="
                        + " {'class':'NetworkTopologyStrategy','datacenter1':1}");
                session.execute("CREATE TABLE single.t (a int PRIMARY KEY)");
                for (int i = 0; i < 100; i++) {
                    session.execute("INSERT INTO single.t (a) VALUES (?)", i);
                }
            }
            assertThat(cluster.scaleIn(nodes.get(2), 2)).isEqualTo(143);
            assertThat(nodes.get(2).log()).contains("has left its cluster");
            try (CqlSession session = session(fresh)) {
                assertThat(session.execute("SELECT a FROM single.t").all())
                        .as("rows with a single replica")
                        .hasSize(100);
            }
            nodes.get(1).kill();
            try (CqlSession session = session(fresh)) {
                assertThat(rowsAfterFailureDetection(session, DefaultConsistencyLevel.ONE))
                        .as("its own replica")
                        .isEqualTo(200);
            }
        }
    }
}
