package io.slipway.universe.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.testing.Ports;
import io.slipway.universe.kafka.quorum.QuorumState;
import io.slipway.universe.kafka.quorum.QuorumState.Stage;
import io.slipway.universe.kafka.quorum.Voter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaPrepareTest {
    private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();
    private static final String DYNAMIC = "controller.quorum.bootstrap.servers=";
    private static final String STATIC = "controller.quorum.voters=";

    @TempDir
    Path sandbox;

    private final AtomicReference<String> app = new AtomicReference<>("");
    private final AtomicReference<String> peer = new AtomicReference<>("");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private HttpServer server;

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(LOCAL, 0), 0);
        serve("/v2/apps/kafka", () -> "{\"app\":" + app.get() + "}");
        serve("/quorum", peer::get);
        server.start();
    }

    /** Front door and other nodes; an empty text is a 404. */
    private void serve(String path, java.util.function.Supplier<String> text) {
        server.createContext(path, exchange -> {
            byte[] body = text.get().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(body.length == 0 ? 404 : 200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    private int prepare(PrintStream progress, String... more) throws IOException {
        Map<String, String> environment = new HashMap<>(ServerPropertiesTest.ENVIRONMENT);
        environment.put("SLIPWAY_URL", "http://127.0.0.1:" + server.getAddress().getPort());
        environment.put("PORT_HEALTH", Integer.toString(Ports.free()));
        environment.put("KAFKA_NODES", "3");
        environment.put("SLIPWAY_INSTANCE_INDEX", "1");
        for (int i = 0; i < more.length; i += 2) {
            environment.put(more[i], more[i + 1]);
        }
        return KafkaPrepare.run(environment, sandbox, progress);
    }

    private String task(int index, int controller) {
        return "{\"id\":\"t" + index + "\",\"host\":\"127.0.0.1\",\"ports\":[40000," + controller + ","
                + server.getAddress().getPort() + "],\"state\":\"TASK_STAGING\",\"instanceIndex\":" + index + "}";
    }

    private static String app(String... tasks) {
        return "{\"id\":\"/kafka\",\"instances\":3,\"portDefinitions\":[{\"name\":\"broker\"},{\"name\":\"controller\"},"
                + "{\"name\":\"health\"}],\"tasks\":[" + String.join(",", tasks) + "]}";
    }

    private static String state(Stage stage, int... ports) {
        List<Voter> voters = new java.util.ArrayList<>();
        for (int port : ports) {
            int id = voters.size();
            voters.add(new Voter(id, id == 1 ? "127.0.0.2" : "127.0.0.1", port));
        }
        return new QuorumState(stage, voters).json();
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private String properties() throws IOException {
        return Files.readString(sandbox.resolve("conf/server.properties"));
    }

    private void existing(String voters) throws IOException {
        Files.createDirectories(sandbox.resolve("data/logs"));
        Files.writeString(sandbox.resolve("data/logs/meta.properties"), "version=1\n");
        Files.writeString(sandbox.resolve("data/slipway-voters"), voters);
    }

    @Test
    void foundsTheQuorumWhenEveryControllerIsReady() throws IOException {
        app.set(app(task(0, 41000), task(1, 31001)));
        peer.set(state(Stage.EMPTY));
        PrintStream progress = new PrintStream(output) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.contains("node 2 does not answer")) {
                    app.set(app(task(2, 41002), task(0, 41000), task(1, 31001)));
                } else if (line.contains("node 0, 2 is not ready to found the quorum")) {
                    peer.set(state(Stage.FOUNDING, 41000, 31001, 41002));
                }
            }
        };
        assertThat(prepare(progress)).as(printed()).isZero();
        assertThat(printed())
                .contains("founds the quorum with [0@127.0.0.1:41000, 1@127.0.0.2:31001, 2@127.0.0.1:41002]");
        assertThat(properties()).contains(DYNAMIC + "127.0.0.1:41000,127.0.0.2:31001,127.0.0.1:41002\n");
        assertThat(sandbox.resolve("conf/log4j2.xml")).exists();
    }

    @Test
    void joinsAQuorumThatHasServed() throws IOException {
        app.set(app(task(0, 41000), task(1, 31001)));
        peer.set(state(Stage.DYNAMIC, 41000, 31001, 41002));
        assertThat(prepare(new PrintStream(output))).isZero();
        assertThat(printed()).contains("has no data and joins the cluster as a new controller");
        assertThat(properties()).contains(DYNAMIC + "127.0.0.1:41000,127.0.0.2:31001\n");
        assertThat(prepare(new PrintStream(output), "SLIPWAY_URL", "http://127.0.0.1:1"))
                .as("the next start needs no front door")
                .isZero();
        assertThat(properties()).contains(DYNAMIC + "127.0.0.1:41000,127.0.0.2:31001\n");
    }

    @Test
    void keepsTheFixedVotersOfExistingData() throws IOException {
        existing("0@127.0.0.1:41000\n1@127.0.0.2:31001\n2@127.0.0.1:41002\n");
        app.set(app(task(0, 41000), task(1, 31001), task(2, 41002)));
        assertThat(prepare(new PrintStream(output), "KAFKA_NODES", "5")).isZero();
        assertThat(printed()).doesNotContain("have changed");
        assertThat(properties()).contains(STATIC + "0@127.0.0.1:41000,1@127.0.0.2:31001,2@127.0.0.1:41002\n");
        app.set(app(task(0, 49999), task(1, 31001), task(2, 41002)));
        assertThat(prepare(new PrintStream(output))).isZero();
        assertThat(printed()).contains("the voters have changed from");
        assertThat(properties()).contains("0@127.0.0.1:49999");
    }

    @Test
    void changesToTheDynamicQuorumOfTheOthers() throws IOException {
        existing("0@127.0.0.1:41000\n1@127.0.0.2:31001\n2@127.0.0.1:41002\n");
        app.set(app(task(0, 41000), task(1, 31001), task(2, 41002)));
        peer.set(state(Stage.DYNAMIC, 41000, 31001, 41002));
        assertThat(prepare(new PrintStream(output))).isZero();
        assertThat(properties())
                .contains(DYNAMIC + "127.0.0.1:41000,127.0.0.2:31001,127.0.0.1:41002\n")
                .contains("process.roles=broker,controller\n");
    }

    @Test
    void usesHostOrZoneAsRack() throws IOException {
        app.set(app(task(0, 41000), task(1, 31001), task(2, 41002)));
        peer.set(state(Stage.DYNAMIC, 41000, 31001, 41002));
        prepare(new PrintStream(output));
        assertThat(properties()).contains("broker.rack=127.0.0.2\n");
        prepare(new PrintStream(output), "KAFKA_RACK", "zone");
        assertThat(properties()).contains("broker.rack=127.0.0.2\n");
        app.set(app(task(0, 41000), task(1, 31001).replace("{", "{\"zone\":\"east-1\","), task(2, 41002)));
        prepare(new PrintStream(output), "KAFKA_RACK", "zone");
        assertThat(properties()).contains("broker.rack=east-1\n");
    }

    @Test
    void singleNodeWithDataNeedsNoFrontDoor() throws IOException {
        String[] single = {"KAFKA_NODES", "1", "SLIPWAY_INSTANCE_INDEX", "0", "SLIPWAY_URL", "nonsense"};
        Files.createDirectories(sandbox.resolve("data/logs"));
        Files.writeString(sandbox.resolve("data/logs/meta.properties"), "version=1\n");
        assertThat(prepare(new PrintStream(output), single)).isZero();
        assertThat(properties()).contains(STATIC + "0@127.0.0.2:31001\n");
        Files.writeString(sandbox.resolve("data/slipway-quorum"), "stage=dynamic\n");
        assertThat(prepare(new PrintStream(output), single)).isZero();
        assertThat(properties()).contains(DYNAMIC + "127.0.0.2:31001\n");
    }

    @Test
    void reportsAllInvalidSettingsAtOnce() throws IOException {
        assertThat(prepare(new PrintStream(output), "PORT_BROKER", "x", "KAFKA_HEAP_MB", "1"))
                .isEqualTo(2);
        assertThat(printed()).contains("PORT_BROKER is 'x'").contains("KAFKA_HEAP_MB is '1'");
        assertThat(prepare(new PrintStream(output), "SLIPWAY_URL", "")).isEqualTo(1);
        assertThat(printed()).contains("SLIPWAY_URL is not set");
    }
}
