package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two workers and a Kafka with TLS and users, on a cluster with TLS and logins. */
@LongTest(guards = "kafka-connect")
@SystemTest(part = Part.SERVICES)
class KafkaConnectSystemTest {
    private static final Path CERTIFICATES =
            Checkout.path("universe-packages/kafka/src/test/resources/io/slipway/universe/kafka/access");
    private static final String CONNECTOR = "slipway service kafka-connect connector ";
    private static final String TOPIC = "slipway service kafka topic ";

    @TempDir
    Path folder;

    @Test
    void copiesRecordsAndShowsFailures() throws Exception {
        try (TlsCluster cluster = new TlsCluster(folder)) {
            cluster.start("1h", "cpus:2;mem:4096;disk:20000;" + Ports.forTasks());
            TypedCommands shell = cluster.shell();
            try {
                install(shell);
                copiesAFile(shell);
                closesItsPorts(shell);
                showsAFailureUntilItIsCorrected(cluster, shell);
            } catch (AssertionError e) {
                throw shell.withLog("kafka-connect", e);
            }
        }
    }

    private static void install(TypedCommands shell) throws IOException {
        shell.run("""
                slipway secret create kafka/admin --generate
                slipway secret create kafka/tls/certificate --value-file '%1$s/first.pem'
                slipway secret create kafka/tls/key --value-file '%1$s/first.key'
                slipway secret create kafka/tls/ca --value-file '%1$s/ca.pem'
                slipway package install kafka --set security.admin-password=kafka/admin --set security.tls=kafka/tls \
                    --set node.jvm-options=-XX:TieredStopAtLevel=1 --wait
                echo '{"node": {"count": 2, "jvm-options": "-XX:TieredStopAtLevel=1"},
                  "plugins": [{"name": "file", "maven": "org.apache.kafka:connect-file:4.3.1"}]}' >connect.json
                """.formatted(CERTIFICATES));
        shell.run(TypedCommands.of(Checkout.path("docs/data/kafka-connect.md")).stream()
                .filter(block -> block.contains("kafka.client"))
                .findFirst()
                .orElseThrow());
    }

    private static void copiesAFile(TypedCommands shell) {
        String create = CONNECTOR + "create hosts --config connector.class=FileStreamSource --config topic=shop.hosts"
                + " --config 'file=${secret:kafka-connect/file}'";
        assertThat(shell.run(1, create)).contains("there is no secret 'kafka-connect/file'");
        shell.run("echo /etc/hosts | slipway secret create kafka-connect/file");
        assertThat(shell.run(create)).contains("RUNNING", "1/1");
        shell.await(TOPIC + "consume shop.hosts", "localhost");
        assertThat(shell.run(CONNECTOR + "describe hosts"))
                .contains("file=${secret:kafka-connect/file}")
                .doesNotContain("/etc/hosts");
        assertThat(shell.run(CONNECTOR + "pause hosts")).contains("PAUSED");
        assertThat(shell.run(CONNECTOR + "resume hosts")).contains("RUNNING");
        assertThat(shell.run(1, CONNECTOR + "create other --config connector.class=Missing"))
                .contains("connector plugins' shows all");
        assertThat(shell.run(CONNECTOR + "plugins")).contains("FileStreamSinkConnector");
    }

    private static void closesItsPorts(TypedCommands shell) {
        assertThat(shell.run("slipway service kafka-connect endpoints rest")
                        .strip()
                        .split(","))
                .hasSize(2)
                .allSatisfy(address -> {
                    Slipway worker = Slipway.at("http://" + address);
                    assertThat(worker.get("/connectors").statusCode()).isEqualTo(403);
                    assertThat(worker.get("/slipway/retries").statusCode()).isEqualTo(403);
                    assertThat(worker.send("DELETE", "/connectors/hosts", "", "X-Slipway-Proof", "wrong")
                                    .statusCode())
                            .isEqualTo(403);
                    assertThat(worker.send("POST", "/connectors/hosts/tasks", "[]")
                                    .body())
                            .contains("missing required signature");
                    assertThat(worker.send("PUT", "/connectors/hosts/fence", "").body())
                            .contains("missing required signature");
                });
    }

    private static void showsAFailureUntilItIsCorrected(TlsCluster cluster, TypedCommands shell) {
        shell.run(TOPIC + "create shop.notes");
        shell.run(CONNECTOR + "create notes --config connector.class=FileStreamSink --config topics=shop.notes");
        assertThat(shell.run("echo 'plain words' | " + TOPIC + "produce shop.notes"))
                .contains("Wrote 1 record");

        Supplier<String> problems =
                () -> cluster.ask(HttpRequest.get("/slipway/v1/problems")).text();
        Slipway.await(
                "a problem",
                Duration.ofMinutes(2),
                () -> problems.get().contains("the connector notes has failed") ? true : null);
        assertThat(shell.run(CONNECTOR + "list")).contains("FAILED", "Unrecognized token 'plain'");

        shell.run(CONNECTOR + "update notes --config value.converter=org.apache.kafka.connect.storage.StringConverter");
        Slipway.await("its end", Duration.ofMinutes(2), () -> problems.get().contains("service-warning") ? null : true);
        // The front door takes the workers in turn, and only one of them leads.
        for (int worker = 0; worker < 2; worker++) {
            assertThat(cluster.ask(HttpRequest.json("DELETE", "/service/kafka-connect/connectors/none", ""))
                            .text())
                    .contains("Connector none not found");
        }
    }
}
