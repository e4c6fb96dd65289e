package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.runtime.codes.FaultCode;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Traffic;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Fault;
import io.slipway.universe.edge.route.Grants;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a real HAProxy on loopback. */
@Needs({Need.HAPROXY, Need.OPENSSL})
@SlowTest
class EdgeTest extends EdgeFixture {
    EdgeTest() throws IOException {}

    @Test
    void routesByHostPathAndPort() throws IOException, InterruptedException {
        int port = Ports.free();
        route(
                app("/api", "VHOST=shop.example;PATH=/v1.0;HTTP_BACKEND_PROXYPASS_PATH=/v1.0/", backend("api")),
                app("/inner", "VHOST=inner.example;BACKEND_NETWORK_ALLOWED_ACL=192.0.2.0/24", backend("inner")),
                app("/none", "VHOST=none.example"),
                app("/raw", "PORT=" + port, backend("raw")),
                app("/safe", "VHOST=safe.example;REDIRECT_TO_HTTPS=true", backend("safe")),
                app("/web", "VHOST=shop.example,www.example", backend("web")));

        assertThat(get(http, "WWW.example:80", "/v1.0", "X-Forwarded-Proto: https"))
                .endsWith("web /v1.0 [http]");
        assertThat(get(http, "shop.example", "/v1.0/a?b")).endsWith("api /a?b [http]");
        assertThat(get(http, "shop.example", "/")).endsWith("web / [http]");
        assertThat(get(port, "any", "/")).endsWith("raw / null");
        assertThat(get(http, "inner.example", "/")).startsWith("HTTP/1.1 403");
        assertThat(get(http, "none.example", "/")).startsWith("HTTP/1.1 503");
        assertThat(edge.traffic().get("/none").errors()).isEqualTo(1);
        assertThat(edge.traffic().get("/web").requests()).isZero();
        assertThat(get(http, "other.example", "/")).startsWith("HTTP/1.1 404");
        assertThat(get(http, "safe.example", "/a?b"))
                .as("without a certificate")
                .endsWith("safe /a?b [http]");
    }

    @Test
    void tasksChangeWithoutAReloadUntilTheyNeedMoreRoom() throws IOException, InterruptedException {
        route(app("/web", "VHOST=a", backend("first")));
        assertThat(get(http, "a", "/fail")).contains("first");
        for (int i = 0; i < 10; i++) {
            route(app("/web", "VHOST=a", Ports.free(), backend("task" + i))); // one has died
            assertThat(get(http, "a", "/")).contains("task" + i);
        }
        assertThat(status().get("requests").number(0))
                .as("a reload would have begun at 0")
                .isEqualTo(11);
        assertThat(status().get("errors").number(0)).isEqualTo(1);

        int[] many = new int[20];
        for (int i = 0; i < many.length; i++) {
            many[i] = backend("many");
        }
        route(app("/web", "VHOST=a", many));
        assertThat(status().get("backends").items()).hasSize(20);
    }

    @Test
    void dividesRequestsByWeightsAndCountsThemForEachTask() throws IOException, InterruptedException {
        int old = backend("old");
        int fresh = backend("new");
        route(app("/web", "VHOST=a;BALANCE=leastconn", old));
        weights.putAll(Map.of(old, 256, fresh, 64));
        route(app("/web", "VHOST=a;BALANCE=leastconn", old, fresh));
        for (int i = 0; i < 50; i++) {
            get(http, "a", "/fail");
        }
        Traffic traffic = edge.traffic().get("/web" + fresh);
        assertThat(traffic.weight()).isEqualTo(64);
        assertThat(traffic.requests()).isBetween(9L, 11L).isEqualTo(traffic.errors());

        weights.clear();
        route(app("/web", "VHOST=a", old, fresh));
        weights.put(fresh, 7);
        route(app("/web", "VHOST=a", fresh));
        assertThat(edge.traffic().get("/web" + old).weight()).isZero();
        assertThat(edge.traffic().get("/web" + fresh).weight()).isEqualTo(7);
    }

    @Test
    void aStickyClientKeepsItsTask() throws IOException, InterruptedException {
        int one = backend("one");
        route(app("/web", "VHOST=a;STICKY=true", backend("gone")));
        route(app("/web", "VHOST=a;STICKY=true", one));
        String cookie = get(http, "a", "/").replaceFirst("(?s).*set-cookie: ([^;]*).*", "Cookie: $1");

        route(app("/web", "VHOST=a,b;STICKY=true", backend("two"), one));

        for (int i = 0; i < 4; i++) {
            assertThat(get(http, "a", "/", cookie)).endsWith("one / [http]");
        }
    }

    @Test
    void aWebSocketOutlastsItsRouteAndAReload() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            route(app("/chat", "VHOST=a", server.getLocalPort()));
            try (Socket client = new Socket(LOOPBACK, http)) {
                write(
                        client,
                        "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
                try (Socket task = acceptRequest(server)) {
                    write(
                            task,
                            "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n");
                    assertThat(head(client)).startsWith("HTTP/1.1 101");
                    route(app("/chat", "VHOST=a"));
                    assertThat(status().get("backends")
                                    .items()
                                    .get(0)
                                    .get("state")
                                    .text(""))
                            .isEqualTo("draining");
                    route(app("/other", "VHOST=b"));
                    assertThat(edge.traffic().get("/chat" + server.getLocalPort()))
                            .as("with the old worker")
                            .isEqualTo(new Traffic(0, 1, 0, 0, 0));

                    write(client, "!");
                    assertThat(task.getInputStream().read()).isEqualTo('!');
                }
            }
        }
    }

    /** With a port for metrics first, and other options. */
    private App reordered(int metrics, int web, int servicePort, String state) {
        return new App(
                "/web",
                "second",
                Map.of(
                        "HAPROXY_GROUP",
                        "external",
                        "HAPROXY_1_VHOST",
                        "a",
                        "HAPROXY_1_HTTP_BACKEND_PROXYPASS_PATH",
                        "/x"),
                List.of(0, servicePort),
                List.of(),
                responseTime,
                List.of(new App.Task("new", "127.0.0.1", List.of(metrics, web), state, 100)));
    }

    private static List<String> answers(int port, int requests) throws IOException {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            answers.add(get(port, "a", "/x/y").replaceFirst("(?s).*\r\n", ""));
        }
        return answers;
    }

    @Test
    void eachTaskIsReachedByTheLabelsOfItsVersion() throws IOException, InterruptedException {
        int port = Ports.free();
        int metrics = backend("metrics");
        int fresh = backend("new");
        App old = app("/web", "VHOST=a;PORT=" + port, backend("old"));
        route(old, reordered(metrics, fresh, port, "STANDBY"), app("/web", "VHOST=a;PATH=/x"));
        assertThat(answers(http, 10)).containsOnly("old /x/y [http]");

        route(old, reordered(metrics, fresh, port, "READY"));
        assertThat(answers(http, 40)).containsOnly("old /x/y [http]", "new /y [http]");
        assertThat(answers(port, 40)).containsOnly("old /x/y [http]", "new /y [http]");

        route(old, app("/web", "VHOST=a;STICKY=true", fresh), app("/web", "PORT=" + port, fresh));
        assertThat(Set.copyOf(answers(http, 20)))
                .as("a client stays with one version")
                .hasSize(1);
        assertThat(answers(port, 40)).containsOnly("old /x/y [http]", "new /x/y null");

        edge.takeApps(List.of(old, app("/web", "VHOST=a;BALANCE=least-conn", fresh)), Grants.NONE);
        assertThat(answers(http, 10)).containsOnly("old /x/y [http]");
        assertThat(edge.refused()).singleElement().asString().contains("HAPROXY_0_BALANCE is 'least-conn'");
    }

    private Traffic traffic(String task) throws IOException {
        return edge.traffic().get(task);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestThatIsAbandonedOrOverdueHasFailed(boolean abandoned) throws IOException, InterruptedException {
        responseTime = abandoned ? responseTime : Duration.ofSeconds(1);
        try (ServerSocket server = new ServerSocket(0, 500, LOOPBACK)) {
            route(app("/web", "VHOST=a", server.getLocalPort()));
            try (Socket client = new Socket(LOOPBACK, http)) {
                write(client, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
                try (Socket task = acceptRequest(server)) {
                    String id = "/web" + task.getLocalPort();
                    assertThat(traffic(id).errors()).isZero();
                    if (abandoned) {
                        client.shutdownOutput();
                    }
                    Await.until("the failure", () -> traffic(id).errors() == 1);
                    assertThat(traffic(id).requests()).isEqualTo(1);
                    assertThat(haproxy.statistics())
                            .as("before HAProxy's own time limit")
                            .allMatch(row -> row.get("eresp").equals("0"));
                }
            }
        }
    }

    @Test
    void takesOutTasksThatRefuseOrDoNotAnswer() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK);
                Socket first = new Socket();
                Socket second = new Socket()) {
            first.connect(silent.getLocalSocketAddress());
            second.connect(silent.getLocalSocketAddress()); // the queue is full, so further packets are dropped
            route(app("/web", "VHOST=a", silent.getLocalPort(), Ports.free(), backend("well")));
            assertThat(answers(http, 3)).containsOnly("well /x/y [http]");
            Await.until("both to be out", () -> states().equals(List.of("unreachable", "unreachable", "up")));
        }
    }

    @Test
    void believesTrustedProxiesAboutTheClient() throws IOException, InterruptedException {
        configure(Map.of("EDGE_TRUSTED_PROXIES", "127.0.0.1, 10.0.0.0/8"));
        int port = Ports.free();
        route(
                app("/safe", "VHOST=safe;REDIRECT_TO_HTTPS=true;USE_HSTS=true;PORT=" + port, backend("safe")),
                app("/inner", "VHOST=inner;BACKEND_NETWORK_ALLOWED_ACL=192.0.2.0/24", backend("inner")));

        assertThat(get(
                        http,
                        "safe",
                        "/",
                        "X-Forwarded-Proto: https",
                        "X-Forwarded-For: 192.0.2.1, 203.0.113.5, 10.1.1.1"))
                .contains("client: [203.0.113.5] at [443]", "strict-transport-security")
                .endsWith("safe / [https]");
        assertThat(get(http, "safe", "/a", "X-Forwarded-Proto: http")).contains("location: https://safe/a");
        assertThat(get(port, "any", "/", "X-Forwarded-For: 2001:db8::1", "X-Forwarded-Port: 81"))
                .contains("client: [2001:db8::1] at [81]");
        assertThat(get(http, "inner", "/", "X-Forwarded-For: 192.0.2.1:4711")).startsWith("HTTP/1.1 200");
        assertThat(get(http, "inner", "/", "X-Forwarded-For: 192.0.2.1, unknown"))
                .startsWith("HTTP/1.1 403");
        assertThat(get(http, "10.0.0.7", "/_haproxy_health_check")).startsWith("HTTP/1.1 200");
        try (Socket shared = new Socket(LOOPBACK, http)) {
            write(shared, "GET / HTTP/1.1\r\nHost: inner\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n");
            assertThat(head(shared)).startsWith("HTTP/1.1 200");
            assertThat(get(shared, "inner", "/", "X-Forwarded-For: 203.0.113.5"))
                    .as("the next client of the same connection")
                    .contains("HTTP/1.1 403");
        }
    }

    @Test
    void aWildcardGetsTheHostsOfOneLevelThatNoAppNames() throws IOException, InterruptedException {
        route(
                app("/all", "VHOST=*.Shop.example", backend("all")),
                app("/api", "VHOST=*.shop.example;PATH=/api/v1", backend("api")),
                app("/pay", "VHOST=pay.shop.example;PATH=/api", backend("pay")));

        assertThat(get(http, "Ann.shop.example:80", "/")).endsWith("all / [http]");
        assertThat(get(http, "ann.shop.example", "/api/v1")).endsWith("api /api/v1 [http]");
        assertThat(get(http, "pay.shop.example", "/api/v1")).endsWith("pay /api/v1 [http]");
        for (String host : List.of("pay.shop.example", "shop.example", "a.b.shop.example", "a.myshop.example")) {
            assertThat(get(http, host, "/")).as(host).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void theTimeoutOfAnAppReplacesThatOfAll() throws IOException, InterruptedException {
        configure(Map.of("EDGE_SERVER_SECONDS", "1"));
        try (ServerSocket slow = new ServerSocket(0, 500, LOOPBACK);
                ServerSocket silent = new ServerSocket(0, 500, LOOPBACK)) {
            route(
                    app("/slow", "VHOST=slow;SERVER_TIMEOUT=600;TUNNEL_TIMEOUT=600", slow.getLocalPort()),
                    app("/usual", "VHOST=usual", silent.getLocalPort()));
            try (Socket patient = new Socket(LOOPBACK, http);
                    Socket other = new Socket(LOOPBACK, http)) {
                write(patient, "GET / HTTP/1.1\r\nHost: slow\r\n\r\n");
                try (Socket task = acceptRequest(slow)) {
                    other.setSoTimeout(45_000); // less than the default
                    assertThat(get(other, "usual", "/")).startsWith("HTTP/1.1 504");
                    write(task, "HTTP/1.1 204 No Content\r\n\r\n");
                    assertThat(head(patient)).startsWith("HTTP/1.1 204");
                }
            }
        }
    }

    @Test
    void logsRequestsAndConnectionsAsJson() throws IOException, InterruptedException {
        configure(Map.of("EDGE_ACCESS_LOG", "true", "EDGE_TRUSTED_PROXIES", "127.0.0.1"));
        int port = Ports.free();
        int task = backend("web");
        route(app("/shop/web", "VHOST=a", task));
        get(http, "any", "/_haproxy_health_check");
        get(http, "a", "/fail?token=secret", "X-Forwarded-For: 192.0.2.1", "User-Agent: a \"b\", c\\");
        Json request = logged(0);
        assertThat(accessLog().get(0)).contains("\"/fail\"");
        assertThat(Stream.of("client", "route", "backend", "method", "host", "path", "agent")
                        .map(name -> request.get(name).text("")))
                .containsExactly("192.0.2.1", "shop_web", "127.0.0.1:" + task, "GET", "a", "/fail", "a \"b\", c\\");
        assertThat(request.get("status").number(0)).isEqualTo(500);
        assertThat(Instant.parse(request.get("time").text(""))).isAfter(Instant.EPOCH);

        get(http, "other", "/" + "x".repeat(9000));
        assertThat(logged(1).get("status").number(0)).isEqualTo(404);
        get(http, "a", "not a path");
        assertThat(logged(2).get("status").number(0)).isEqualTo(400);
        route(app("/raw", "PORT=" + port, task));
        int bytes = get(port, "a", "/").length();
        assertThat(logged(3).get("bytes").number(0)).isEqualTo(bytes);
    }

    private Json logged(int line) throws IOException {
        Await.until("line " + line, () -> accessLog().size() > line);
        return Json.parse(accessLog().get(line));
    }

    private List<String> accessLog() throws IOException {
        return Files.readAllLines(folder.resolve("stdout")).stream()
                .filter(line -> line.endsWith("}"))
                .toList();
    }

    @Test
    void reportsARedirectToHttpsWithoutACertificate() throws IOException, InterruptedException {
        route(app("/safe", "VHOST=safe.example;REDIRECT_TO_HTTPS=true"), app("/web", "VHOST=www.example"));
        edge.takeCertificates(Map.of(), secrets, "", Map.of());
        assertThat(edge.faults().values())
                .containsExactly(new Fault(FaultCode.CERTIFICATE_MISSING, "/safe", "", "safe.example"));

        edge.takeCertificates(Map.of(), secrets, "acme", Map.of());
        assertThat(edge.faults()).isEmpty();
    }

    @Test
    void linesThatTheAccessLogDropsAreAFaultForAWhile() throws IOException, InterruptedException {
        haproxy.close();
        haproxy = new HaProxy("/usr/sbin/haproxy", folder, ProcessBuilder.Redirect.PIPE); // nobody reads it
        configure(Map.of("EDGE_ACCESS_LOG", "true"));
        route(app("/web", "VHOST=a", backend("web")));
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        edge.checkLog(now);
        assertThat(edge.faults()).isEmpty();

        for (int i = 0; i < 150; i++) {
            get(http, "other", "/" + "x".repeat(700));
        }
        edge.checkLog(now);
        assertThat(edge.faults().values()).extracting(Fault::code).containsExactly(FaultCode.LOG_DROPPED);
        edge.checkLog(now.plusSeconds(1)); // the line of the last request may come after its answer
        edge.checkLog(now.plusSeconds(600));
        assertThat(edge.faults()).hasSize(1);
        edge.checkLog(now.plusSeconds(1600));
        assertThat(edge.faults()).isEmpty();
    }
}
