package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A developer of a team installs packages without naming them, and switches their logins on and off. */
@LongTest(guards = {"cassandra", "timeseries", "packages", "monitoring", "kafka-connect"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.CURL)
class PackageLoginsSystemTest {
    private static final int ERROR = 0;
    private static final int READY = 2;
    private static final int AUTHENTICATE = 3;

    @TempDir
    Path folder;

    private TlsCluster cluster;
    private TypedCommands ann;

    @BeforeEach
    void start() throws IOException {
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        cluster = new TlsCluster(folder);
        cluster.start("90d", "cpus:8;mem:12000;disk:20000;" + Ports.forTasks());
        TypedCommands admin = cluster.shell();
        admin.run(
                "echo the-password-of-ann | slipway auth user add ann --password-stdin; slipway team create bank --developer ann; slipway policy set --hide-definitions");
        Map<String, String> environment = new HashMap<>(admin.environment());
        environment.put(
                "SLIPWAY_TOKEN",
                cluster.cli("auth", "token", "create", "test", "--for", "ann", "--json")
                        .json()
                        .path("token")
                        .asText());
        ann = new TypedCommands(folder, environment);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void thePipelineKeepsItsPointsWhileCassandraGetsAndLosesALogin() throws IOException {
        assertThat(ann.run("slipway package install kafka")).contains("broker.bankkafka.l4lb");
        assertThat(ann.run("slipway package install timeseries")).contains("waits for /bank/cassandra");
        ann.await("slipway app status bank/timeseries/query", "waits for /bank/cassandra, which does not exist");
        ann.run(
                "slipway package install cassandra --set security.login=false --set cassandra.ring-delay-ms=3000 --set node.unique-hosts=false --wait");
        ann.run(
                "slipway service bank/cassandra shell -- -e \"CREATE KEYSPACE k WITH replication = {'class':'SimpleStrategy','replication_factor':1};"
                        + " CREATE TABLE k.t (a text PRIMARY KEY); INSERT INTO k.t (a) VALUES ('kept')\"");

        String switchTo = "slipway package update cassandra --wait --set security.login=";
        String password = "--set cassandra.password=bank/cassandra/password";
        assertThat(ann.run(1, switchTo + true)).contains(password);
        ann.run("slipway package update timeseries --set security.login=true --set query.instances=2 " + password);
        ann.run(switchTo + true);
        ann.run("slipway package update timeseries --set retention.rules='*=99y' --wait --yes");
        assertThat(cql()).containsExactly(AUTHENTICATE, ERROR, ERROR);
        ann.run(
                "printf 'time,watts\\n2026-01-01T00:00:00Z,4711\\n' >power.csv; slipway pipeline load power.csv --service bank/timeseries --yes");
        ann.run(
                "echo '{\"name\":\"sent\",\"timestamp\":1767225600000,\"value\":815,\"tags\":{\"a\":\"b\"}}' | slipway service bank/kafka topic produce timeseries-points");
        Await.until(
                "the message",
                () -> door("timeseries/api/v1/export?metric=sent").contains("815"));
        assertThat(ann.run("curl -si " + address("timeseries/query") + "/api/v1/export?metric=sent"))
                .contains(" 401 ");
        countWithSpark();

        ann.run("slipway app scale bank/cassandra 2 --wait");
        // The pipeline's plan add-replicas may run first.
        ann.await("slipway service bank/cassandra plan start repair --wait && echo exit=$?", "exit=0");
        String select = "slipway service bank/cassandra shell -- -e 'SELECT * FROM k.t'";
        assertThat(ann.run(select)).contains("kept");
        ann.run(switchTo + false);
        assertThat(cql()).startsWith(READY);
        assertThat(ann.run(select)).contains("kept");
        Await.until(
                "the points", () -> door("timeseries/api/v1/export?metric=sent").contains("815"));
    }

    @Test
    void newServicesAreClosedAndFindEachOthersPasswords() throws IOException {
        assertThat(ann.run("""
                slipway package install kafka && slipway package install cassandra &&
                    slipway package install timeseries --wait
                printf 'time,watts\\n2026-01-01T00:00:00Z,4711\\n' >power.csv
                slipway pipeline load power.csv --service bank/timeseries --yes
                """))
                .contains("{fromSecret: bank/kafka/password}", cluster.door() + "/service/bank/timeseries");
        assertThat(door("timeseries/api/v1/export?metric=power")).contains("4711");
        assertThat(cql()).containsExactly(AUTHENTICATE, ERROR, ERROR);
        assertThat(ann.run("curl -si " + address("timeseries/query") + "/api/v1/metricnames"))
                .contains(" 401 ");
        assertThat(ann.run("slipway service bank/kafka user list")).contains("admin");

        ann.run("slipway package uninstall timeseries --app-id /bank/timeseries --yes");
        ann.run("slipway package install kafka-connect --wait && slipway package install kairosdb --wait");
        assertThat(ann.run("slipway service bank/kafka topic list")).contains("bank.kafka-connect.config");
        String names = "curl -si " + address("kairosdb") + "/api/v1/metricnames";
        assertThat(ann.run(names)).contains(" 401 ");
        assertThat(ann.run(names + " -u slipway:wrong")).contains(" 401 ");
        assertThat(ann.run(names + " -u slipway:$(slipway secret get bank/kairosdb/password)"))
                .contains("\"results\"");
    }

    private void countWithSpark() throws IOException {
        String keyspace = Slipway.JSON
                .readTree(ann.run("curl -s -u slipway:$(slipway secret get bank/timeseries/password) "
                        + address("timeseries/query") + "/status"))
                .path("keyspace")
                .asText();
        String batch = Slipway.JSON
                .readTree(ann.run("slipway package describe timeseries --json"))
                .findPath("batch")
                .asText();
        ann.run("""
                printf %%s "$SLIPWAY_TOKEN" | slipway secret create bank/spark/account
                slipway package install spark --wait --set service.account-token=bank/spark/account \\
                  --set drivers.secrets=CASSANDRA_PASSWORD=bank/cassandra/password
                slipway job add -f - <<'END'
                {"id": "bank.counts", "run": {"cpus": 0.1, "mem": 512, "artifacts": [{"uri": "%s", "destPath": "batch"}],
                 "secrets": {"a": {"source": "bank/spark/account"}},
                 "env": {"SLIPWAY_TOKEN": {"secret": "a"}},
                 "cmd": "slipway spark submit --service bank/spark --wait --class io.slipway.pipeline.batch.RollupProgram --num-executors 1 \
                --jars $(echo batch/*.jar | tr ' ' ,) batch/pipeline-batch-*.jar --metric sent --cassandra-keyspace %s --cassandra-contact-points %s"}}
                END
                slipway job run bank.counts --wait
                """.formatted(batch, keyspace, address("cassandra")));
        assertThat(ann.run("curl -si -X POST " + address("spark") + "/v1/submissions/create"))
                .contains(" 403 ");
        assertThat(door("timeseries/api/v1/rollups?metric=sent")).contains("2026-01-01");
    }

    @Test
    @Needs({Need.PROMETHEUS, Need.ALERTMANAGER})
    void monitoringKeepsItsSamplesAndAlertsWithALogin() throws IOException {
        String update = "slipway package update monitoring --wait --set security.login=";
        String query = "monitoring/prometheus/api/v1/query?query=";
        assertThat(
                        ann.run(
                                "slipway package install monitoring --wait --set security.login=false --set prometheus.disk=100 --set prometheus.interval=2"
                                        + " --set 'prometheus.rules=groups: [{name: a, rules: [{record: before, expr: vector(4711)}]}]'"))
                .contains("It has no login");
        Await.until("a sample", () -> door(query + "before").contains("4711"));

        ann.run(update + "true --set 'prometheus.rules=groups: [{name: a, rules: [{alert: Own, expr: vector(1)}]}]'");
        // Prometheus repeats an alert only after a minute if it had not found Alertmanager yet.
        Slipway.await(
                "the alert",
                Duration.ofMinutes(3),
                () -> door("monitoring/alertmanager/api/v2/alerts").contains("Own") ? true : null);
        Await.until(
                "its own targets",
                () -> Slipway.JSON
                        .readTree(door("monitoring/prometheus/api/v1/targets"))
                        .at("/data/activeTargets")
                        .valueStream()
                        .filter(one -> one.at("/labels/job").asText().equals("tasks"))
                        .map(one -> one.path("health").asText())
                        .toList()
                        .equals(List.of("up", "up")));
        String read = "curl -sig '" + address("monitoring/prometheus") + "/service/bank/" + query + "before[1h]'";
        assertThat(ann.run(read)).contains(" 401 ");
        assertThat(ann.run("curl -si " + address("monitoring/alertmanager") + "/api/v2/silences"))
                .contains(" 401 ");
        String first = ann.run("slipway secret get bank/monitoring/password").strip();
        assertThat(ann.run(read + " -u slipway:" + first)).contains("4711");
        assertThat(door("monitoring/prometheus/api/v1/status/config"))
                .contains("basic_auth")
                .doesNotContain(first);

        ann.run("slipway secret create bank/monitoring/password --generate --replace; " + update
                + "true; slipway secret restart bank/monitoring/password");
        ann.await(read + " -u slipway:$(slipway secret get bank/monitoring/password)", "4711");
        assertThat(ann.run(read + " -u slipway:" + first)).contains(" 401 ");
        ann.run(update + false);
        assertThat(ann.run(read)).contains("4711");
    }

    private String door(String path) {
        return cluster.ask(HttpRequest.get("/service/bank/" + path)).text();
    }

    private String address(String app) throws IOException {
        JsonNode task = Slipway.JSON
                .readTree(cluster.ask(HttpRequest.get("/v2/apps/bank/" + app)).text())
                .at("/app/tasks/0");
        return task.path("host").asText() + ":" + task.at("/ports/0").asInt();
    }

    /** The opcodes with which Cassandra answers a new client, its default superuser, and then a query. */
    private List<Integer> cql() throws IOException {
        URI node = URI.create("//" + address("cassandra"));
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.setSoTimeout(60_000);
            int greeting = exchange(socket, 1, "\0\1\0\13CQL_VERSION\0\5" + "3.0.0");
            return greeting == READY
                    ? List.of(READY)
                    : List.of(
                            greeting,
                            exchange(socket, 15, "\0\0\0\24\0cassandra\0cassandra"),
                            exchange(socket, 7, "\0\0\0\21SELECT * FROM k.t\0\1\0"));
        }
    }

    private static int exchange(Socket socket, int opcode, String body) throws IOException {
        socket.getOutputStream().write(new byte[] {4, 0, 0, 0, (byte) opcode, 0, 0, 0, (byte) body.length()});
        socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int answer = in.readNBytes(5)[4];
        in.skipNBytes(in.readInt());
        return answer;
    }
}
