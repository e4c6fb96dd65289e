package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.route.Grants;
import io.slipway.universe.edge.tls.Acme;
import io.slipway.universe.edge.tls.Certificates;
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
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** What needs certificates, with a real HAProxy on loopback. */
@Needs({Need.HAPROXY, Need.OPENSSL})
@SlowTest
class EdgeTlsTest extends EdgeFixture {
    EdgeTlsTest() throws IOException {}

    private String certificate(String host) throws IOException, InterruptedException {
        return certificate(host, 30);
    }

    private String certificate(String host, int days) throws IOException, InterruptedException {
        Process openssl = new ProcessBuilder(
                        "openssl",
                        "req",
                        "-x509",
                        "-days",
                        String.valueOf(days),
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
                new Front(
                        List.of("127.0.0.1"),
                        Ports.free(),
                        port,
                        List.of(),
                        Set.of(),
                        "",
                        Settings.read((name, usual) -> usual)),
                "external",
                process,
                Map.of());
        server.takeCertificates(Map.of("own", pem), secrets, "", Map.of());
        server.takeApps(List.of(app("/inner", "VHOST=" + hosts, backend("passed"))), Grants.NONE);
        return port;
    }

    @Test
    void redirectsOnlyTheHostsThatHaveACertificate() throws IOException, InterruptedException {
        route(app(
                "/safe",
                "VHOST=a.example,b.example,c.wild.example,*.pr.example;REDIRECT_TO_HTTPS=true",
                backend("safe")));
        assertThat(get(http, "a.example", "/")).endsWith("safe / [http]");

        edge.takeCertificates(
                Map.of(
                        "a",
                        certificate("a.example"),
                        "w",
                        certificate("*.wild.example"),
                        "p",
                        certificate("7.pr.example")),
                secrets,
                "",
                Map.of());

        for (String host : List.of("a.example", "c.wild.example", "7.pr.example")) {
            assertThat(get(http, host, "/a?b")).contains("location: https://" + host + ":" + https + "/a?b");
        }
        for (String host : List.of("b.example", "8.pr.example")) {
            assertThat(get(http, host, "/")).endsWith("safe / [http]");
        }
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

            edge.takeCertificates(Map.of("edges", edges), secrets, "print", Map.of());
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
        edge.takeCertificates(Map.of("one", one, "two", "\uFEFF" + two.replace("\n", "\r\n")), secrets, "", Map.of());
        route(app("/web", "VHOST=one.example,a.two.example;USE_HSTS=true", backend("web")));
        assertThat(secure("one.example", one))
                .contains("strict-transport-security")
                .endsWith("web / [https]");
        assertThat(secure("a.two.example", two)).endsWith("web / [https]");

        String next = certificate("one.example");
        int end = two.indexOf("-----BEGIN CERTIFICATE");
        String otherKey = next.substring(0, next.indexOf("-----BEGIN CERTIFICATE")) + two.substring(end);
        edge.takeCertificates(Map.of("one", next, "two", otherKey, "three", "text"), secrets, "", Map.of());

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
    void aGoodCertificateOutlastsWrongValuesAndRestarts() throws IOException, InterruptedException {
        String good = certificate("one.example");
        secrets.put("certificates/one", good);
        secrets.put("certificates/one", "wrong");
        Certificates first = started(Instant.now());
        assertThat(first.all(Instant.now())).as("from the history").hasSize(1);

        first.keep(secrets);
        secrets.put("certificates/one", "wrong again");
        Certificates second = started(Instant.now());
        assertThat(second.all(Instant.now())).as("beyond the history").isEqualTo(first.all(Instant.now()));
        assertThat(second.problems(Instant.now())).singleElement().asString().contains("its earlier value stays");

        secrets.put("certificates/one", certificate("one.example", 1));
        Instant later = Instant.now().plus(Duration.ofDays(2));
        assertThat(started(later).all(later)).as("beside one that has expired").isEqualTo(first.all(later));
        assertThat(started(later).problems(later)).singleElement().asString().contains("it is only valid from");

        started(Instant.now()).keep(secrets);
        assertThat(secrets.list("kept")).isEmpty();
    }

    private Certificates started(Instant now) throws IOException, InterruptedException {
        Certificates fresh = new Certificates(haproxy);
        fresh.update(Certificates.read(secrets), secrets, now);
        return fresh;
    }

    @Test
    void speaksHttp2WithClientsAndWithTasks() throws IOException, InterruptedException, GeneralSecurityException {

        String own = certificate("localhost");
        int inner = Ports.free(); // HAProxy itself is the task that speaks HTTP/2
        edge.takeCertificates(Map.of("own", own), secrets, "", Map.of());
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
        edge.takeCertificates(Map.of("own", own), secrets, "", Map.of());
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
    void speaksTlsWithTasksAndVerifiesThem() throws IOException, InterruptedException {
        String known = certificate("known.example");
        String authority = known.substring(known.indexOf("-----BEGIN CERTIFICATE"));
        assertThatThrownBy(() -> haproxy.checkAuthority("text")).isInstanceOf(IOException.class);
        haproxy.checkAuthority(authority);
        configure(Map.of("EDGE_TASK_CA", authority));
        edge.takeCertificates(Map.of("known", known, "other", certificate("other.example")), secrets, "", Map.of());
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
}
