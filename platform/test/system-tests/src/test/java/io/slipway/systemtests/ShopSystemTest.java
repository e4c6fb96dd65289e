package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.tls.TlsContexts;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A shop of four apps in containers, on a cluster with TLS and logins. Its API is released as a part of the whole group,
 * under load through edge, the front door, and the web server with a virtual IP. BusyBox plays each of the apps.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.HAPROXY})
@LongTest(guards = {"scheduler", "edge"})
@SystemTest
class ShopSystemTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final int ROLLED_BACK = 4;
    private static final int HELD = 5;

    /** The variable BUILD comes from the image. */
    private static final String API = """
            #!/bin/sh
            case $BUILD$QUERY_STRING in hangs*) sleep 600 ;; */slow) sleep 2 ;; *) usleep 200000 ;; esac
            status='200 OK'
            [ "$BUILD" != errors ] || status='500 Error'
            for url in db.marathon.l4lb.thisdcos.directory:5432/row cache.marathon.l4lb.thisdcos.directory:6379; do
              wget -qO /dev/null "$url" || status='502 Unreachable'
            done
            printf 'HTTP/1.1 %s\\r\\nConnection: close\\r\\nContent-Length: %s\\r\\n\\r\\n%s' "$status" "${#BUILD}" "$BUILD"
            """;

    private static final String WEB = """
            #!/bin/sh
            body=$(wget -qO- "api.marathon.l4lb.thisdcos.directory:8080/cgi-bin/api?$QUERY_STRING" 2>&1) && status='200 OK' || status='502 Unreachable'
            case $body in *'500 Error') status='500 Error' body=errors ;; esac
            printf 'HTTP/1.1 %s\\r\\nConnection: close\\r\\nContent-Length: %s\\r\\n\\r\\n%s' "$status" "${#body}" "$body"
            """;

    @TempDir
    Path folder;

    private DockerEngine engine;
    private TlsCluster cluster;
    private SSLSocketFactory tls;
    private Map<String, String> urls;
    private JsonNode shop;
    private int builds;

    @Test
    void isReleasedWithEachStrategyUnderLoad() throws IOException {
        try (HostNetwork network = new HostNetwork(Files.createDirectory(folder.resolve("hosts")))) {
            Host host = network.host("node");
            String address = network.address("node");
            host.run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0"); // for virtual IPs; it has no default route
            TestImages.registry(host, folder, 5000, false);
            try (DockerEngine docker = DockerEngine.inNetworkOf(host.pid());
                    TlsCluster started = new TlsCluster(
                            folder,
                            Optional.of(host),
                            address,
                            Map.of("docker", docker.socket().toString(), "dns", "true", "container-dns", address))) {
                engine = docker;
                cluster = started;
                open(address);
                List<String> database = tasks("db");
                ConstantLoad load = new ConstantLoad(urls, this::logIn);
                try (load) {
                    blueGreenWithOtherPortsAndFewerInstances();
                    canaries();
                    rollingAndBack();
                }
                System.out.println(load);
                assertThat(load.lost()).as("%s", load).isZero();
                aVersionThatHangsIsRolledBack();
                assertThat(tasks("db")).hasSize(1).isEqualTo(database);
            }
        }
    }

    private void open(String address) throws IOException {
        engine.start();
        TestImages.build(engine);
        cluster.start("1h", "cpus:8;mem:4096;disk:4096;ports:[31000-32000]");
        tls = TlsContexts.trusting(List.of(cluster.node("master").root())).getSocketFactory();
        Map.of("pw", "secret", "api", API, "web", WEB)
                .forEach((name, value) -> assertThat(cluster.ask(HttpRequest.json(
                                        "PUT",
                                        "/secrets/v1/secret/default/shop/" + name,
                                        Slipway.JSON
                                                .createObjectNode()
                                                .put("value", value)
                                                .toString()))
                                .status())
                        .isEqualTo(201));
        String bundle = folder.resolve("edge.bundle").toString(); // the host reaches no repository
        cluster.cli("bundle", "create", "--packages", "edge", "-o", bundle);
        cluster.cli("bundle", "import", bundle);
        cluster.cli(
                "package",
                "install",
                "edge",
                "--wait",
                "--set",
                "service.public=false",
                "--set",
                "listen.http-port=8080",
                "--set",
                "listen.https-port=8443");
        shop = Slipway.JSON.readTree(Files.readString(
                        Checkout.path("platform/test/system-tests/src/test/resources/io/slipway/systemtests/shop.json"))
                .replace("NODE", address));
        String edge = "http://" + address + ":8080/cgi-bin/";
        urls = Map.of(
                "edge", edge + "api?", "vip", edge + "web?", "door", cluster.door() + "/service/api/cgi-bin/api?");
        release("first", 0);
        Await.until(
                "the route to the web server",
                () -> !ConstantLoad.get(urls.get("vip")).matches("(?s)(404|503) .*"));
        assertThat(answers()).containsOnly("200 first");
    }

    private void blueGreenWithOtherPortsAndFewerInstances() throws IOException {
        List<String> old = tasks("api");
        api().put("instances", 1)
                .withArray("/container/portMappings")
                .insertObject(0)
                .put("containerPort", 9090)
                .put("hostPort", 0);
        api().withObject("/healthChecks/0").put("portIndex", 1);
        ObjectNode labels = api().withObject("/labels").put("DCOS_SERVICE_PORT_INDEX", "1");
        Stream.of("VHOST", "PATH")
                .forEach(label -> labels.set("HAPROXY_1_" + label, labels.remove("HAPROXY_0_" + label)));
        release("second", HELD, "--strategy=blue-green", "--steps=0:manual", "--keep-old=0", "--until-hold");
        assertThat(answers()).containsOnly("200 first");
        assertThat(tasks("api")).hasSize(3).containsAll(old);
        cluster.cli("release", "promote", "/shop/api");
        cluster.cli("release", "wait", "/shop/api");
        assertThat(answers()).containsOnly("200 second");
    }

    private void canaries() throws IOException {
        api().withObject("/labels").put("HAPROXY_1_BALANCE", "least-conn");
        assertThat(release("typo", 2, "--strategy=canary")).contains("HAPROXY_1_BALANCE: is 'least-conn'");

        api().withObject("/labels").put("HAPROXY_1_BALANCE", "leastconn");
        release("third", 0, "--strategy=canary", "--steps=50:3s", "--keep-old=0", "--commit=abcdef1");
        assertThat(release("errors", ROLLED_BACK, "--strategy=canary", "--steps=50:manual"))
                .contains("error-rate");
        cluster.cli("app", "scale", "/shop/api", "2", "--wait");
        assertThat(answers()).as("although the tag has moved").containsOnly("200 third");
    }

    private void rollingAndBack() throws IOException {
        assertThat(release("errors", 1, "--no-auto-rollback"))
                .contains("answers worse than before", "nothing was rolled back");
        assertThat(answers()).containsOnly("500 errors");
        cluster.cli("app", "rollback", "/shop/api");
        assertThat(answers()).containsOnly("200 third");
    }

    private void aVersionThatHangsIsRolledBack() throws IOException {
        ConstantLoad impatient = new ConstantLoad(Map.of("door", urls.get("door")), connection -> {
            logIn(connection);
            connection.setReadTimeout(1_000);
        });
        try (impatient) {
            assertThat(release("hangs", ROLLED_BACK, "--strategy=blue-green")).contains("error-rate: 100 % of");
        }
        assertThat(answers()).containsOnly("200 third");
    }

    private ObjectNode api() {
        return shop.withObject("/apps/2");
    }

    /** Pushes a build of the API under the tag of all others, and releases the group. Returns the error output. */
    private String release(String build, int exitCode, String... options) throws IOException {
        String image = api().at("/container/docker/image").asText();
        engine.docker(
                "import",
                "--change",
                "ENV BUILD=" + build,
                engine.folder().resolve("image/image.tar").toString(),
                image);
        engine.docker("push", image);
        engine.docker("rmi", image);
        api().withObject("/env").put("VERSION", String.valueOf(++builds));
        Path file = Files.writeString(folder.resolve("shop.json"), shop.toString());
        Slipway.Outcome outcome = cluster.cli(
                exitCode,
                Stream.concat(Stream.of("deploy", "-f", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
        System.out.println(outcome.out() + outcome.err());
        return outcome.err();
    }

    private void logIn(HttpURLConnection connection) {
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
            secure.setRequestProperty("Authorization", "token=" + cluster.login());
        }
    }

    private Set<String> answers() {
        return urls.values().stream()
                .flatMap(url -> Collections.nCopies(3, url).stream())
                .map(url -> ConstantLoad.get(url + "/", this::logIn))
                .collect(Collectors.toSet());
    }

    private List<String> tasks(String app) throws IOException {
        return Slipway.JSON
                .readTree(cluster.ask(HttpRequest.get("/v2/apps/shop/" + app + "/tasks"))
                        .body())
                .path("tasks")
                .valueStream()
                .map(task -> task.path("id").asText())
                .toList();
    }
}
