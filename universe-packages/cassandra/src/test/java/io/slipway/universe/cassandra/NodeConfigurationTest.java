package io.slipway.universe.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.testing.SlowTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigurationTest {
    private static final String[] LAST = {"CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "2"};

    @TempDir
    Path sandbox;

    private final AtomicReference<String> app = new AtomicReference<>("");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private volatile String unreachable = "";
    private volatile String ringFields = "";
    private HttpServer frontDoor;

    @BeforeEach
    void open() throws IOException {
        frontDoor = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve("/v2/apps/cassandra", body -> "{\"app\":" + app.get() + "}");
        serve("/ring", lost -> {
            unreachable = lost.isEmpty() ? unreachable : unreachable.replace('"' + lost + '"', "");
            return "{\"unreachable\":[" + unreachable + "]" + (ringFields.isEmpty() ? lostRack() : ringFields) + "}";
        });
        frontDoor.start();
    }

    /** The unreachable member shares its rack, so a node of another rack cannot take its place. */
    private String lostRack() {
        return unreachable.isEmpty() ? "" : ",\"members\":{" + unreachable + ":\"far\",\"127.0.0.1:41000\":\"far\"}";
    }

    private void serve(String path, UnaryOperator<String> json) {
        frontDoor.createContext(path, exchange -> {
            String asked = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] body = json.apply(asked).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    @AfterEach
    void close() {
        frontDoor.stop(0);
    }

    /** Collects the output; after a line with {@code word} the app changes to {@code next}. */
    private PrintStream afterOutput(String word, String next) {
        return new PrintStream(output) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.contains(word)) {
                    app.set(next);
                }
            }
        };
    }

    private int prepare(String... ringFields) {
        return prepare(new PrintStream(output), ringFields);
    }

    private int prepare(PrintStream progress, String... ringFields) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "MARATHON_APP_ID", "/cassandra",
                "HOST", "127.0.0.1",
                "PORT_CQL", "31000",
                "PORT_STORAGE", "31001",
                "SLIPWAY_URL", "http://127.0.0.1:" + frontDoor.getAddress().getPort()));
        for (int i = 0; i < ringFields.length; i += 2) {
            environment.put(ringFields[i], ringFields[i + 1]);
        }
        return CassandraPrepare.run(environment, sandbox, progress);
    }

    /** Its port for health checks is that of the fake front door, which answers for all nodes. */
    private String task(int index, boolean alive) {
        return "{\"id\":\"t" + index + "\",\"host\":\"127.0.0.1\",\"ports\":[4000" + index + ",4100" + index + ","
                + frontDoor.getAddress().getPort() + "],\"state\":\"TASK_RUNNING\",\"instanceIndex\":" + index
                + ",\"healthCheckResults\":[{\"alive\":" + alive + "}]}";
    }

    private static String app(String... tasks) {
        return "{\"id\":\"/cassandra\",\"instances\":3,\"healthChecks\":[{\"protocol\":\"MESOS_HTTP\"}],"
                + "\"portDefinitions\":[{\"name\":\"cql\"},{\"name\":\"storage\"},{\"name\":\"health\"}],\"tasks\":["
                + String.join(",", tasks) + "]}";
    }

    private String yaml() throws IOException {
        return Files.readString(sandbox.resolve("conf/cassandra.yaml"));
    }

    @Test
    void singleNodeStartsWithoutDelays() throws IOException {
        assertThat(prepare()).as(output.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(yaml())
                .contains("cluster_name: '/cassandra'\n")
                .contains("parameters: [ { seeds: '127.0.0.1:31001' } ]")
                .contains("listen_address: '127.0.0.1'\n")
                .contains("native_transport_port: 31000\n")
                .contains("storage_port: 31001\n")
                .contains("allocate_tokens_for_local_replication_factor: 1\n")
                .contains("data_file_directories: [ '" + sandbox + "/data/data' ]");
        assertThat(Files.readAllLines(sandbox.resolve("conf/jvm.options")))
                .contains("-Xmx256m", "-XX:+UseSerialGC", "\"-Dcassandra.ring_delay_ms=100\"")
                .contains("\"-Dcassandra.skip_wait_for_gossip_to_settle=0\"")
                .contains("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
        assertThat(sandbox.resolve("conf/cassandra-rackdc.properties")).hasContent("dc=datacenter1\nrack=127_0_0_1\n");
        assertThat(sandbox.resolve("conf/logback.xml")).content().contains("ConsoleAppender");
    }

    @Test
    void newNodeWaitsUntilNodesOfLowerIndexServe() throws IOException {
        app.set(app(task(0, true), task(1, false)));
        String next = app(task(0, true), task(1, true), task(2, false));
        assertThat(prepare(afterOutput("waiting", next), LAST)).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("waiting for nodes 0 to 1 to serve before node 2 joins of /cassandra");
        assertThat(yaml()).contains("seeds: '127.0.0.1:41000'");
        assertThat(Files.readString(sandbox.resolve("conf/jvm.options")))
                .contains("ring_delay_ms=10000")
                .doesNotContain("skip_wait");
    }

    @Test
    void joinedNodeUsesAllKnownNodesAsSeeds() throws IOException {
        app.set(app(task(0, false), task(1, false), task(2, false)));
        DataMarkers.joined(Files.createDirectories(sandbox.resolve("data")), "");
        assertThat(prepare("CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "2"))
                .isZero();
        assertThat(yaml()).contains("seeds: '127.0.0.1:41000,127.0.0.1:41001,127.0.0.1:41002,127.0.0.1:31001'");
        app.set("{\"id\":\"/cassandra\",\"instances\":0,\"tasks\":[]}");
        assertThat(prepare("CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "2"))
                .isZero();
        assertThat(yaml()).as("it is its own seed").contains("seeds: '127.0.0.1:31001'");
    }

    /** When an agent is permanently lost, its node remains a member that is unreachable. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void nodeWithoutDataJoinsAfterTheLostMemberIsRemoved(int index) throws IOException {
        unreachable = "\"127.0.0.1:41007\"";
        app.set(app(IntStream.range(0, 3).mapToObj(i -> task(i, i != index)).toArray(String[]::new)));

        assertThat(prepare("CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "" + index))
                .isZero();

        assertThat(unreachable).isEmpty();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("the node at 127.0.0.1:41007 has lost its data");
        assertThat(yaml()).contains("seeds: '127.0.0.1:4100" + (index == 0 ? 1 : 0) + "'");
    }

    @Test
    void nodeWithoutDataTakesThePlaceOfTheLostMember() throws IOException {
        unreachable = "\"127.0.0.1:41007\"";
        ringFields = ",\"members\":{\"127.0.0.1:41000\":\"r\",\"127.0.0.1:41001\":\"r\",\"127.0.0.1:41007\":\"r\"}";
        app.set(app(task(0, true), task(1, true), task(2, false)));
        String[] node = {"CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "2", "CASSANDRA_RACK", "r"};
        for (int attempt = 0; attempt < JoinDecision.MAX_ATTEMPTS; attempt++) {
            assertThat(prepare(node)).isZero();
            assertThat(sandbox.resolve("conf/jvm.options"))
                    .content()
                    .contains("\"-Dcassandra.replace_address_first_boot=127.0.0.1:41007\"");
            assertThat(unreachable).as("is not removed").contains("41007");
        }
        assertThat(prepare(afterRemoval(), node)).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("has lost its data: this node takes its place")
                .contains("because this node could not take its place in 5 attempts");
        assertThat(sandbox.resolve("conf/jvm.options")).content().doesNotContain("replace_address");
    }

    /** Collects the output; the lost member is forgotten once its removal is requested. */
    private PrintStream afterRemoval() {
        return new PrintStream(output) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.contains("asking the others to remove it")) {
                    ringFields = "";
                }
            }
        };
    }

    /** Two nodes that lost their data but kept their addresses would otherwise wait for each other. */
    @Test
    void nodeRequestsRemovalOfItsFormerMemberBeforeItMayJoin() throws IOException {
        unreachable = "\"127.0.0.1:31001\"";
        app.set(app(task(0, true), task(1, false), task(2, false)));
        assertThat(prepare(
                        afterOutput(
                                "asking the others to remove it", app(task(0, true), task(1, true), task(2, false))),
                        LAST))
                .isZero();
        assertThat(unreachable).isEmpty();
    }

    /** An instance without a task may return to its data. */
    @Test
    void removesNoMemberThatMayReturn() throws IOException {
        unreachable = "\"127.0.0.1:41002\"";
        app.set(app(task(0, true), task(1, false)));
        String back = app(task(0, true), task(1, false), task(2, false));
        assertThat(prepare(afterOutput("2 started", back), "CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "1"))
                .isZero();
        assertThat(unreachable).isEqualTo("\"127.0.0.1:41002\"");
    }

    @Test
    void firstNodeOfAScaledOutAppJoinsTheExistingCluster() throws IOException {
        unreachable = "\"127.0.0.1:41007\"";
        app.set(app(task(0, false), task(1, true), task(2, true)));
        assertThat(prepare()).isZero();
        assertThat(yaml()).contains("seeds: '127.0.0.1:41001'");
        assertThat(sandbox.resolve("conf/jvm.options")).content().doesNotContain("skip_wait");
    }

    @Test
    @SlowTest
    void firstNodeCreatesTheClusterWhenNoOtherServes() throws IOException {
        app.set(app(task(0, false), task(1, false)));
        assertThat(prepare("CASSANDRA_NODES", "3")).isZero();
        assertThat(yaml()).contains("seeds: '127.0.0.1:31001'").contains("local_replication_factor: 3");
    }

    /** Cassandra exits when it has to allocate tokens for three copies on two racks. */
    @Test
    void thirdNodeOnTwoHostsJoins() throws IOException {
        ringFields = ",\"racks\":[\"127_0_0_1\",\"127_0_0_2\"]";
        app.set(app(task(0, true), task(1, true), task(2, false)));
        assertThat(prepare(LAST)).isZero();
        assertThat(yaml()).contains("local_replication_factor: 2\n");
        assertThat(sandbox.resolve("conf/node.sh")).exists();
    }

    @Test
    void decommissionedNodeJoinsAgainWithoutItsOldData() throws IOException {
        Path data = Files.createDirectories(sandbox.resolve("data"));
        Path rows = Files.writeString(
                Files.createDirectories(data.resolve("data/k/t")).resolve("rows"), "old");
        DataMarkers.joined(data, "id-2");
        DataMarkers.left(data);
        app.set(app(task(0, true), task(1, true), task(2, false)));
        assertThat(prepare(LAST)).isZero();
        assertThat(rows).doesNotExist();
        assertThat(data.resolve(DataMarkers.LEFT)).doesNotExist();
        assertThat(yaml()).as("the seed is a serving node").contains("seeds: '127.0.0.1:41000'");
    }

    @Test
    void nodeRemovedWhileDownSetsItsDataAsideAndJoins() throws IOException {
        Path data = Files.createDirectories(sandbox.resolve("data"));
        Files.writeString(Files.createDirectories(data.resolve("data/k/t")).resolve("rows"), "old");
        DataMarkers.joined(data, "id-2");
        app.set(app(task(0, true), task(1, true), task(2, false)));
        ringFields = ",\"hostIds\":[\"id-0\",\"id-1\",\"id-2\"]";
        assertThat(prepare(LAST)).isZero();
        assertThat(yaml()).as("still a member").contains("127.0.0.1:31001'");

        ringFields = ",\"hostIds\":[\"id-0\",\"id-1\",\"id-7\"]";
        assertThat(prepare(LAST)).isZero();
        assertThat(data.resolve("data")).doesNotExist();
        assertThat(data.resolve("set-aside/data/k/t/rows")).hasContent("old");
        assertThat(yaml()).contains("seeds: '127.0.0.1:41000'");
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("was removed from the cluster while it was down");
    }

    @Test
    void keepsItsFirstRack() throws IOException {
        assertThat(prepare("CASSANDRA_RACK", "r1", "CASSANDRA_DATACENTER", "dc9"))
                .isZero();
        assertThat(prepare("CASSANDRA_RACK", "r2", "CASSANDRA_DATACENTER", "dc9"))
                .isZero();
        assertThat(sandbox.resolve("conf/cassandra-rackdc.properties")).hasContent("dc=dc9\nrack=r1\n");
    }

    private boolean repairsItself() throws IOException {
        boolean flag = Files.readString(sandbox.resolve("conf/jvm.options"))
                .contains("\"-Dcassandra.autorepair.enable=true\"");
        assertThat(yaml().contains("auto_repair:")).isEqualTo(flag);
        return flag;
    }

    @Test
    void newClusterRepairsItselfForEver() throws IOException {
        assertThat(prepare("CASSANDRA_AUTO_REPAIR", "true")).isZero();
        assertThat(repairsItself()).isTrue();
        DataMarkers.joined(sandbox.resolve("data"), "id-0");

        assertThat(prepare("CASSANDRA_AUTO_REPAIR", "false"))
                .as("it could not read the schema")
                .isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("this cluster was created with automatic repair")
                .contains("'true'");
    }

    @Test
    void clusterOfAnEarlierVersionStaysWithoutAutomaticRepair() throws IOException {
        DataMarkers.joined(Files.createDirectories(sandbox.resolve("data")), "id-0");
        assertThat(prepare("CASSANDRA_AUTO_REPAIR", "true")).isZero();
        assertThat(repairsItself()).isFalse();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("run the plan 'repair' every week");
    }

    @Test
    void joiningNodeFollowsItsClusterInAutomaticRepair() throws IOException {
        String[] on = {"CASSANDRA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "2", "CASSANDRA_AUTO_REPAIR", "true"};
        app.set(app(task(0, true), task(1, true), task(2, false)));
        assertThat(prepare(on)).isZero();
        assertThat(repairsItself()).as("the others do not").isFalse();

        ringFields = ",\"autoRepair\":true";
        assertThat(prepare(on)).isZero();
        assertThat(repairsItself()).isTrue();
        assertThat(prepare(LAST)).as("the option says no").isEqualTo(2);
    }

    @Test
    void reportsAllInvalidSettingsAtOnce() {
        assertThat(prepare("CASSANDRA_HEAP_MB", "64", "PORT_CQL", "x")).isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("CASSANDRA_HEAP_MB is '64', expected a whole number from 192")
                .contains("PORT_CQL is 'x'");
        assertThat(prepare("HOST", "no-such-host.invalid")).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("cannot resolve the host name 'no-such-host.invalid'");
    }
}
