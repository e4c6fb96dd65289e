package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.haproxy.Traffic;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.tls.Acme;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a real HAProxy on loopback. */
@Timeout(180)
@Needs({Need.HAPROXY, Need.OPENSSL})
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
        assertThat(get(http, "safe.example", "/a?b")).contains("location: https://safe.example:" + https + "/a?b");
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

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException(head.toString());
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static Socket acceptRequest(ServerSocket server) throws IOException {
        while (true) {
            Socket socket = server.accept();
            try {
                head(socket);
                return socket;
            } catch (IOException e) {
                socket.close(); // a check of HAProxy
            }
        }
    }

    private String certificate(String host) throws IOException, InterruptedException {
        Process openssl = new ProcessBuilder(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:P-256",
                        "-nodes",
                        "-keyout",
                        "-",
                        "-subj",
                        "/CN=" + host,
                        "-addext",
                        "subjectAltName=DNS:" + host)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String pem = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.waitFor()).isZero();
        return pem;
    }

    /** A server with its own TLS. It is another edge, which serves the name with this certificate. */
    private int tlsBackend(HaProxy process, String pem, String hosts) throws IOException, InterruptedException {
        int port = Ports.free();
        Edge server = new Edge(
                new Front("127.0.0.1", Ports.free(), port, List.of(), "", Settings.read((name, usual) -> usual)),
                "external",
                process,
                Map.of());
        server.takeCertificates(Map.of("own", pem), "", List.of());
        server.takeApps(List.of(app("/inner", "VHOST=" + hosts, backend("passed"))));
        return port;
    }

    @Test
    void passesTlsThroughByNameAndEndsItForOtherHosts()
            throws IOException, InterruptedException, GeneralSecurityException {
        String own = certificate("own.example");
        String edges = certificate("*.own.example");
        configure(
                Map.of("EDGE_ACCESS_LOG", "true", "EDGE_TRUSTED_PROXIES", "127.0.0.9", "EDGE_PROXY_PROTOCOL", "true"));
        try (HaProxy process = new HaProxy("/usr/sbin/haproxy", Files.createDirectory(folder.resolve("t")))) {
            String hosts = "own.example,*.own.example";
            route(
                    app("/own", "TLS_PASSTHROUGH=true;VHOST=" + hosts, tlsBackend(process, own, hosts)),
                    app("/plain", "VHOST=own.example;REDIRECT_TO_HTTPS=false", backend("plain")),
                    app("/web", "VHOST=web.own.example", backend("web")));
            assertThat(secure("own.example", own))
                    .as("edge needs no certificate")
                    .endsWith("passed / [https]");

            edge.takeCertificates(Map.of("edges", edges), "print", List.of());
            assertThat(edge.state().problems()).isEmpty();
            assertThat(secure("OWN.example", own)).endsWith("passed / [https]");
            assertThat(secure("a.own.example", own)).endsWith("passed / [https]");
            assertThat(secure("web.own.example", edges))
                    .contains("[127.0.0.1] at [" + https + "]")
                    .endsWith("web / [https]");
            String challenge = "/.well-known/acme-challenge/t";
            assertThat(get(http, "own.example", challenge)).endsWith("plain " + challenge + " [http]");
            assertThat(get(http, "web.own.example", challenge)).endsWith("t.print");
            try (Socket unnamed = trusting(edges).getSocketFactory().createSocket("127.0.0.1", https)) {
                unnamed.setSoTimeout(10_000);
                assertThat(get(unnamed, "own.example", "/")).startsWith("HTTP/1.1 421");
            }

            route(app("/web", "VHOST=web.own.example", backend("web")));
            assertThat(secure("web.own.example", edges)).endsWith("web / [https]");
        }
    }

    private static SSLContext trusting(String pem) throws GeneralSecurityException, IOException {
        return Acme.trusting(pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")));
    }

    private String secure(String host, String trusted) throws GeneralSecurityException, IOException {
        try (SSLSocket socket = (SSLSocket) trusting(trusted).getSocketFactory().createSocket(LOOPBACK, https)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            return get(socket, host, "/");
        }
    }

    @Test
    void choosesCertificatesByNameAndKeepsOneThatIsReplacedByAWrongOne()
            throws IOException, InterruptedException, GeneralSecurityException {
        String one = certificate("one.example");
        String two = certificate("*.two.example");
        edge.takeCertificates(Map.of("one", one, "two", "\uFEFF" + two.replace("\n", "\r\n")), "", List.of());
        route(app("/web", "VHOST=one.example,a.two.example;USE_HSTS=true", backend("web")));
        assertThat(secure("one.example", one))
                .contains("strict-transport-security")
                .endsWith("web / [https]");
        assertThat(secure("a.two.example", two)).endsWith("web / [https]");

        String next = certificate("one.example");
        int end = two.indexOf("-----BEGIN CERTIFICATE");
        String otherKey = next.substring(0, next.indexOf("-----BEGIN CERTIFICATE")) + two.substring(end);
        edge.takeCertificates(Map.of("one", next, "two", otherKey, "three", "text"), "", List.of());

        assertThat(secure("one.example", next)).endsWith("web / [https]");
        assertThat(secure("a.two.example", two)).endsWith("web / [https]");
        assertThat(edge.state().problems())
                .satisfiesExactly(
                        problem -> assertThat(problem)
                                .startsWith("the secret certificates/three is not used: expected a certificate"),
                        problem -> assertThat(problem)
                                .startsWith("the secret certificates/two is not used, and its earlier value stays")
                                .contains("private key"));
    }

    @Test
    void speaksHttp2WithClientsAndWithTasks() throws IOException, InterruptedException, GeneralSecurityException {

        String own = certificate("localhost");
        int inner = Ports.free(); // HAProxy itself is the task that speaks HTTP/2
        edge.takeCertificates(Map.of("own", own), "", List.of());
        try (ServerSocket raw = new ServerSocket(0, 50, LOOPBACK)) {
            route(
                    app("/grpc", "VHOST=localhost;BACKEND_PROTOCOL=h2", inner),
                    app(
                            "/tls",
                            "VHOST=localhost;PATH=/tls;HTTP_BACKEND_PROXYPASS_PATH=/tls;"
                                    + "BACKEND_PROTOCOL=h2;BACKEND_TLS=unverified",
                            https),
                    app("/inner", "MODE=http;PORT=" + inner, backend("inner")),
                    app("/raw", "VHOST=raw;BACKEND_PROTOCOL=h2", raw.getLocalPort()));

            HttpResponse<String> response = HttpClient.newBuilder()
                    .sslContext(trusting(own))
                    .build()
                    .send(
                            HttpRequest.newBuilder(URI.create("https://localhost:" + https + "/"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(response.body()).startsWith("inner /");
            Await.until("HTTP/2 with TLS", () -> get(http, "localhost", "/tls").contains("inner /"));
            try (Socket client = new Socket(LOOPBACK, http)) {
                write(client, "GET / HTTP/1.1\r\nHost: raw\r\n\r\n");
                try (Socket task = acceptRequest(raw)) {
                    assertThat(head(task)).as("the second part of the preface").isEqualTo("SM\r\n\r\n");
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

        edge.takeApps(List.of(old, app("/web", "VHOST=a;BALANCE=least-conn", fresh)));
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

    private List<String> states() throws IOException {
        return status().get("backends").items().stream()
                .map(one -> one.get("state").text(""))
                .toList();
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
    void believesNobodyElse() throws IOException, InterruptedException {
        configure(Map.of("EDGE_TRUSTED_PROXIES", "10.0.0.0/8", "EDGE_PROXY_PROTOCOL", "true"));
        route(app("/web", "VHOST=a", backend("web")));

        assertThat(get(http, "a", "/", "X-Forwarded-Proto: https", "X-Forwarded-For: 10.0.0.1", "X-Forwarded-Port: 1"))
                .contains("client: [127.0.0.1] at [" + http + "]")
                .endsWith("[http]");
        try (Socket client = proxied(http, 443)) {
            assertThat(head(client)).startsWith("HTTP/1.1 400");
        }
    }

    private static Socket proxied(int port, int publicPort) throws IOException {
        Socket socket = new Socket(LOOPBACK, port);
        write(socket, "PROXY TCP4 192.0.2.1 198.51.100.1 4711 " + publicPort + "\r\n");
        return socket;
    }

    @Test
    void takesTheProxyProtocolAtAllPorts() throws IOException, InterruptedException, GeneralSecurityException {
        configure(Map.of("EDGE_TRUSTED_PROXIES", "127.0.0.0/8", "EDGE_PROXY_PROTOCOL", "true"));
        String own = certificate("a");
        edge.takeCertificates(Map.of("own", own), "", List.of());
        int port = Ports.free();
        route(
                app("/web", "VHOST=a", backend("web")),
                app("/raw", "BACKEND_NETWORK_ALLOWED_ACL=192.0.2.1;PORT=" + port, backend("raw")));

        try (Socket plain = proxied(http, 80)) {
            assertThat(get(plain, "a", "/", "X-Forwarded-For: 203.0.113.5", "X-Forwarded-Proto: https"))
                    .contains("client: [192.0.2.1] at [80]")
                    .endsWith("[http]");
        }
        try (Socket decrypted = proxied(http, 443)) {
            assertThat(get(decrypted, "a", "/")).endsWith("[https]");
        }
        try (Socket passed = trusting(own).getSocketFactory().createSocket(proxied(https, 8443), "a", https, true)) {
            assertThat(get(passed, "a", "/")).contains("client: [192.0.2.1]").endsWith("[https]");
        }
        try (Socket version2 = new Socket(LOOPBACK, port)) {
            version2.getOutputStream()
                    .write(HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111000cc0000201c633640112670050"));
            assertThat(get(version2, "a", "/")).endsWith("raw / null");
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
    void speaksTlsWithTasksAndVerifiesThem() throws IOException, InterruptedException {
        String known = certificate("known.example");
        String authority = known.substring(known.indexOf("-----BEGIN CERTIFICATE"));
        assertThatThrownBy(() -> haproxy.checkAuthority("text")).isInstanceOf(IOException.class);
        haproxy.checkAuthority(authority);
        configure(Map.of("EDGE_TASK_CA", authority));
        edge.takeCertificates(Map.of("known", known, "other", certificate("other.example")), "", List.of());
        String tls = "VHOST=known.example;PATH=/%1$s;HTTP_BACKEND_PROXYPASS_PATH=/%1$s;BACKEND_TLS=";
        // HAProxy's own port for HTTPS is the task.
        route(
                app("/foreign", tls.formatted("foreign") + "true;BACKEND_TLS_NAME=other.example", https),
                app("/misnamed", tls.formatted("misnamed") + "true;BACKEND_TLS_NAME=third.example", https),
                app("/any", tls.formatted("any") + "unverified;BACKEND_TLS_NAME=other.example", https),
                app("/h1", tls.formatted("h1") + "true", https),
                app("/inner", "VHOST=known.example", backend("inner")));

        for (String path : List.of("/any", "/h1")) {
            Await.until(
                    "an answer at " + path,
                    () -> get(http, "known.example", path).endsWith("inner / [https]"));
        }
        Await.until("the failed check", () -> states().equals(List.of("tls-failed")));
        assertThat(get(http, "known.example", "/foreign")).startsWith("HTTP/1.1 503");
        assertThat(get(http, "known.example", "/misnamed")).startsWith("HTTP/1.1 503");
    }

    @Test
    void reportsARedirectToHttpsWithoutACertificate() throws IOException, InterruptedException {
        route(app("/safe", "VHOST=safe.example;REDIRECT_TO_HTTPS=true"), app("/web", "VHOST=www.example"));
        edge.takeCertificates(Map.of(), "", List.of());
        assertThat(edge.faults().values()).containsExactly("/safe");

        edge.takeCertificates(Map.of(), "acme", List.of());
        assertThat(edge.faults()).isEmpty();
    }
}
