package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.slipway.http.HttpRequest;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts, service discovery and the package, with Debian's Prometheus and Alertmanager. */
@SystemTest
@LongTest(guards = {"monitoring", "alerts", "problems"})
@Needs({Need.PROMETHEUS, Need.ALERTMANAGER, Need.LOOPBACK_ADDRESSES})
class MonitoringSystemTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String FAILING = "{\"id\":\"/shop/db\",\"cmd\":\"exit 3\",\"cpus\":0.01,\"mem\":16}";
    private static final String NODES_UP = "count(max by (instance) (up{job='slipway'}) == 1) == ";

    @TempDir
    Path folder;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private volatile int status = 200;
    private HttpServer receiver;
    private String hook;

    @BeforeEach
    void startReceiver() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", exchange -> {
            int answer = status;
            received.add(answer + " " + exchange.getRequestURI() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        receiver.start();
        hook = "http://127.0.0.1:" + receiver.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void alertsAndScrapesOutliveTheLeader() throws IOException {
        try (MasterFleet fleet = new MasterFleet(folder, MasterFleet.Site.LOOPBACK, 1, Map.of())) {
            fleet.start();
            String prometheus = documentedPrometheus(fleet.urls(), "", "none");
            status = 503;
            fleet.frontDoor(0).send("POST", "/v2/groups", "{\"id\":\"/shop\"}");
            fleet.run("alert", "add", "shop", "--to", hook + "/s3cret", "--team", "shop");
            fleet.run("alert", "add", "alive", "--type", "heartbeat", "--to", hook + "/alive");
            fleet.frontDoor(0).send("POST", "/v2/apps", FAILING);
            awaitRequest("503 /s3cret", "app-failing:/shop/db");
            awaitResult(prometheus, NODES_UP + 4);
            awaitResult(prometheus, "problem_since_seconds{id='receiver-failing:alive'}");

            int killed = fleet.awaitLeader();
            fleet.master(killed).kill();
            status = 200;
            awaitRequest("200 /s3cret", "firing", "app-failing:/shop/db");
            awaitRequest("200 /alive");
            awaitResult(
                    prometheus,
                    "up{process='agent', via!='" + URI.create(fleet.url(killed)).getAuthority() + "'} == 1");
            awaitResult(prometheus, NODES_UP + 3);
            assertThat(received).noneMatch(request -> request.contains("resolved"));

            fleet.run("app", "remove", "/shop/db", "--force");
            awaitRequest("200 /s3cret", "resolved", "app-failing:/shop/db");
            assertThat(fleet.run("alert", "list").out() + fleet.output()).doesNotContain("s3cret");
        }
    }

    @Test
    void packageWatchesAClusterWithTlsAndLogins() throws IOException {
        try (TlsCluster cluster = new TlsCluster(folder)) {
            cluster.start("90d", "cpus:4;mem:4096;disk:1000;" + Ports.forTasks());
            Path config = Files.writeString(
                    folder.resolve("alertmanager.yml"),
                    "{route: {receiver: a, group_wait: 1s, group_by: ['...']}, receivers: [{name: a, webhook_configs: [{url: '"
                            + hook + "'}]}]}");
            cluster.cli("secret", "create", "monitoring/config", "--value-file", config.toString());
            feedDashboards(cluster);
            cluster.cli(
                    "package",
                    "install",
                    "monitoring",
                    "--wait",
                    "--set",
                    "prometheus.disk=100",
                    "--set",
                    "security.login=false",
                    "--set",
                    "prometheus.interval=3",
                    "--set",
                    "alertmanager.config=monitoring/config");
            assertThat(cluster.ask(HttpRequest.get("/mesos/state")).text()).contains("team-monitoring");
            String prometheus = address(cluster, "prometheus") + "/service/monitoring/prometheus";
            String own = documentedPrometheus(
                    Collections.nCopies(3, cluster.door().toString()),
                    folder.resolve("tls-master/ca.pem").toString(),
                    cluster.login());
            for (String server : List.of(prometheus, own)) {
                awaitResult(server, NODES_UP + 2);
                awaitResult(server, "sum(up{job='tasks', team='monitoring'}) == 2");
            }
            awaitRequest("SlipwayProblem", "app-failing:/shop/db", "\"team\":\"shop\"");

            cluster.cli("alert", "add", "pager", "--type", "alertmanager", "--to", address(cluster, "alertmanager"));
            cluster.cli("alert", "test");
            awaitRequest("this is a test");
            awaitRequest("\"alertname\":\"app-failing\"", "exited");
            assertThat(cluster.cli("alert", "silence", "app-failing:/shop/db").err())
                    .contains("silence it there too");
            awaitResult(prometheus, "absent(ALERTS{id='app-failing:/shop/db'})");
            dashboardQueries().forEach(query -> awaitResult(prometheus, query));

            cluster.cli(
                    "package",
                    "update",
                    "monitoring",
                    "--wait",
                    "--set",
                    "prometheus.retention=90d",
                    "--set",
                    "prometheus.rules=groups: [{name: own, rules: [{alert: Own, expr: vector(1)}]}]");
            awaitRequest("\"alertname\":\"Own\"");
            awaitResult(prometheus, "count_over_time(ALERTS{id='app-failing:/shop/db'}[1h])");
            assertThat(cluster.ask(HttpRequest.get("/service/monitoring/prometheus/api/v1/status/flags"))
                            .text())
                    .contains("\"storage.tsdb.retention.time\":\"90d\"");
            cluster.cli("package", "uninstall", "monitoring", "--wipe", "--yes");
        }
    }

    private void feedDashboards(TlsCluster cluster) {
        String job = "{\"id\":\"report\",\"run\":{\"cmd\":\"true\",\"cpus\":0.1,\"mem\":32,\"disk\":0}}";
        assertThat(Stream.of(
                                HttpRequest.json("POST", "/v2/apps", FAILING),
                                HttpRequest.json("POST", "/v1/jobs", job),
                                HttpRequest.json("POST", "/v1/jobs/report/runs", "{}"))
                        .map(request -> cluster.ask(request).status()))
                .containsOnly(201);
        cluster.cli(
                "backup",
                "schedule",
                "--to",
                folder.resolve("backups").toString(),
                "--key-file",
                folder.resolve("backup.key").toString());
        cluster.cli("backup", "run");
    }

    /** Those of panels and of variables, with the values that Grafana gives to variables. */
    private static List<String> dashboardQueries() throws IOException {
        List<String> queries = new ArrayList<>();
        for (String name : List.of("cluster", "nodes", "workloads")) {
            JsonNode board = Slipway.JSON.readTree(
                    Checkout.path("universe-packages/packages/M/monitoring/2/files/grafana-" + name + ".json")
                            .toFile());
            queries.addAll(board.findValuesAsText("expr"));
            board.findValuesAsText("query").stream()
                    .filter(query -> query.startsWith("label_values"))
                    .forEach(query -> queries.add(query.replaceAll("label_values\\((.*)}, (\\w+)\\)", "$1, $2!=''}")));
        }
        assertThat(queries).hasSizeGreaterThan(20);
        return queries.stream()
                .map(query -> query.replace("$__rate_interval", "5m").replaceAll("\\$(node|app)", ".+"))
                .toList();
    }

    /** Starts a Prometheus with the configuration from the manual, and returns its URL. */
    private String documentedPrometheus(List<String> doors, String ca, String token) throws IOException {
        String config = Files.readString(Checkout.path("docs/cluster/monitoring.md"))
                .replaceAll("(?s).*```yaml\n(.*?)```.*", "$1")
                .replace("15s", "3s")
                .replace("/etc/prometheus/slipway-ca.pem", "'" + ca + "'")
                .replace(
                        "/etc/prometheus/slipway-token",
                        Files.writeString(folder.resolve("token"), token).toString());
        for (int i = 0; i < doors.size(); i++) {
            config = config.replace("https://10.0.0." + (i + 1) + ":7070", doors.get(i));
        }
        assertThat(config).as("only the masters of this test").doesNotContain("//10.");
        String address = "127.0.0.1:" + Ports.free();
        Path file = Files.writeString(folder.resolve("prometheus.yml"), "global: {scrape_interval: 3s}\n" + config);
        Commands.run("promtool", "check", "config", file.toString());
        processes.add(new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + folder.resolve("samples"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start());
        return "http://" + address;
    }

    private static String address(TlsCluster cluster, String app) throws IOException {
        JsonNode task = Slipway.JSON
                .readTree(cluster.ask(HttpRequest.get("/v2/apps/monitoring/" + app))
                        .body())
                .at("/app/tasks/0");
        return "http://" + task.path("host").asText() + ":"
                + task.at("/ports/0").asInt();
    }

    private void awaitRequest(String... parts) {
        Await.despiteErrors(
                "a request with " + List.of(parts),
                SOON,
                () -> received.stream().anyMatch(request -> Stream.of(parts).allMatch(request::contains)));
    }

    private static void awaitResult(String prometheus, String query) {
        URI url = URI.create(prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        Await.despiteErrors("a result of " + query, SOON, () -> {
            try (InputStream answer = url.toURL().openStream()) {
                return !Slipway.JSON.readTree(answer).at("/data/result").isEmpty();
            }
        });
    }
}
