package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.http.Callers;
import io.slipway.certificates.ClusterCa;
import io.slipway.certificates.MasterRenewal;
import io.slipway.cli.connection.ErrorMessages;
import io.slipway.client.SlipwayClient;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.ServerTls;
import io.slipway.http.tls.TlsFolder;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** The permissions of users, tasks and nodes in a cluster with TLS and logins. */
@SlowTest
class TlsClusterTest extends TlsCluster {
    private static final HttpRequest METRICS =
            HttpRequest.get("/metrics").withHeaders(Headers.of("Accept", "text/plain"));

    @Test
    void theHealthOfTheClusterHasTheDisksOfAllMasters() throws IOException {
        await(() -> json(ask(leader(), user, HttpRequest.get("/system/health/v1/report")))
                        .path("Nodes")
                        .findValuesAsText("UnitName")
                        .stream()
                        .filter("slipway-master-disk"::equals)
                        .count()
                == doors.size());
    }

    @Test
    void runsATaskThatReachesTheMastersWithItsOwnToken() throws Exception {
        Path told = folder.resolve("environment");
        String app = "{\"id\":\"/t\",\"cmd\":\"env > " + told + ".new; mv " + told + ".new " + told
                + "; exec tail -f /dev/null\",\"cpus\":0.1,\"mem\":32,\"instances\":1}";
        for (URI door : doors) { // two of them follow, and ask the leader
            assertThat(ask(door, user, HttpRequest.get("/v2/info")).status()).isEqualTo(200);
        }
        assertThat(ask(doors.get(1), user, HttpRequest.json("POST", "/v2/apps", app))
                        .status())
                .isEqualTo(201);
        await(() -> Files.exists(told));
        String environment = Files.readString(told);
        String token = value(environment, "SLIPWAY_TOKEN");
        URI url = URI.create(value(environment, "SLIPWAY_URL"));

        assertThat(url).isEqualTo(URI.create("http://127.0.0.1:" + taskPort));
        assertThat(task(url, "token=" + token).status()).isEqualTo(200);
        assertThat(task(url, "Bearer " + token).status()).isEqualTo(200);
        assertThat(task(url, "token=" + token.replace('0', '1') + "0").status()).isEqualTo(401);
        assertThat(task(url, "").status()).isEqualTo(401);
        assertThat(ask(doors.get(0), user, HttpRequest.get("/v2/apps//t")).text())
                .as("nobody else learns it")
                .doesNotContain(token);
        String id = agents().get(0).path("id").asText();
        assertThat(ask(doors.get(2), user, HttpRequest.get("/agent/" + id + "/state"))
                        .text())
                .contains("t.")
                .doesNotContain(token);

        assertThat(subscribe(url, token, "")).as("a task may only read").isEqualTo(403);
        assertThat(subscribe(url, token, "token=" + login))
                .as("a framework with an account")
                .isEqualTo(200);

        assertThat(ask(doors.get(0), user, HttpRequest.of("DELETE", "/v2/apps//t", Headers.NONE, new byte[0]))
                        .status())
                .isEqualTo(200);
        await(() -> task(url, "token=" + token).status() == 401);
    }

    /** The response to a task that registers as a framework through its agent. */
    private static int subscribe(URI door, String token, String account) {
        Headers shown = Headers.of(
                "Authorization", "token=" + token, "Content-Type", "application/json", "Accept", "application/json");
        HttpRequest request = HttpRequest.json(
                "POST",
                "/mesos/api/v1/scheduler",
                "{\"type\":\"SUBSCRIBE\",\"subscribe\":{\"framework_info\":{\"user\":\"\",\"name\":\"f\","
                        + "\"roles\":[\"ci\"]},\"suppressed_roles\":[\"ci\"]}}");
        CompletableFuture<Integer> status = new CompletableFuture<>();
        HttpTransport.StreamListener listener = new HttpTransport.StreamListener() {
            @Override
            public void onHeaders(int answered, Headers headers) {
                status.complete(answered);
            }

            @Override
            public void onBytes(byte[] piece) {}

            @Override
            public void onEnd(String failure) {
                status.complete(0);
            }
        };
        HttpRequest whole = request.withHeaders(account.isEmpty() ? shown : shown.with("X-Slipway-Account", account));
        HttpTransport.StreamHandle stream = new NetworkTransport(door).stream(whole, listener);
        int answered = status.orTimeout(Await.seconds(), TimeUnit.SECONDS).join();
        stream.close();
        return answered;
    }

    private static String value(String environment, String name) {
        return environment
                .lines()
                .filter(line -> line.startsWith(name + "="))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not in " + environment))
                .substring(name.length() + 1);
    }

    private static HttpResponse.Full task(URI url, String authorization) {
        Headers headers = authorization.isEmpty() ? Headers.NONE : Headers.of("Authorization", authorization);
        return new NetworkTransport(url)
                .send(HttpRequest.of("GET", "/v2/info", headers, new byte[0]))
                .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                .join();
    }

    @Test
    void usersLogInOnAnyMasterAndOthersAreRefused() {
        for (URI door : doors) {
            HttpResponse.Full stranger = send(door, user, HttpRequest.get("/v2/apps"));
            assertThat(stranger.status()).isEqualTo(401);
            assertThat(stranger.headers().first("WWW-Authenticate")).contains("acsjwt");
            assertThat(send(door, user, HttpRequest.get("/agent/x/state")).status())
                    .isEqualTo(401);
            HttpResponse.Full apps = ask(door, user, HttpRequest.get("/v2/apps"));
            assertThat(apps.status()).isEqualTo(200);
            assertThat(apps.headers().first("X-Marathon-Leader").orElse("")).startsWith("https://127.0.0.1:");
            assertThat(logIn(door, PASSWORD).status()).isEqualTo(200);
            assertThat(logIn(door, PASSWORD + "x").status()).isEqualTo(401);
            assertThat(send(door, user, HttpRequest.get("/ca/dcos-ca.crt")).text())
                    .as("the authority that a client is to trust")
                    .contains("BEGIN CERTIFICATE");
        }
    }

    @Test
    void countsWrongLoginsOfAllMastersTogether() {
        HttpRequest guess =
                HttpRequest.json("POST", "/acs/api/v1/auth/login", "{\"uid\":\"somebody\",\"password\":\"a guess\"}");
        int tries = 0;
        while (send(doors.get(tries % doors.size()), user, guess).status() == 401) {
            tries++;
            assertThat(tries)
                    .as("five are free, and twelve are four at each master")
                    .isLessThan(12);
        }
    }

    @Test
    void anAgentCanReadButNotChange() {
        SSLContext agent = node("a2").context(MASTERS);
        HttpRequest app = HttpRequest.json("POST", "/v2/apps", "{\"id\":\"/evil\",\"cmd\":\"true\"}");
        for (URI door : doors) {
            assertThat(send(door, agent, app).status()).isEqualTo(403);
            HttpRequest asTask = app.withHeaders(app.headers().with(Callers.TASK, "t.1"));
            assertThat(send(door, agent, asTask).status()).isEqualTo(403);
            assertThat(send(door, agent, HttpRequest.get("/system/v1/backup")).status())
                    .isEqualTo(403);
            assertThat(send(door, agent, HttpRequest.json("POST", "/system/v1/join-tokens", "{}"))
                            .status())
                    .isEqualTo(403);
        }
    }

    @Test
    void theAuditLogHasWhatEachMasterRefused() throws IOException {
        for (URI door : doors) {
            send(door, node("a2").context(MASTERS), HttpRequest.json("DELETE", "/v2/apps/audited", ""));
        }
        await(
                () -> json(ask(doors.get(0), user, HttpRequest.get("/system/v1/audit?outcome=refused")))
                        .findParents("path")
                        .stream()
                        .filter(line -> line.path("path").asText().equals("/v2/apps/audited"))
                        .map(line -> line.path("master").asText())
                        .sorted()
                        .toList()
                        .equals(List.of("m1", "m2", "m3")));
    }

    @Test
    void anAgentAnswersOnlyMasters() {
        HttpRequest state = HttpRequest.get("/state");

        assertThat(ask(agentDoor, node("m2").context(AGENTS), state).status()).isEqualTo(200);
        assertThatThrownBy(() -> ask(agentDoor, node("a2").context(AGENTS), state))
                .isInstanceOf(CompletionException.class);
        assertThatThrownBy(() -> ask(agentDoor, user, state)).isInstanceOf(CompletionException.class);
        HttpResponse.Full plain = new NetworkTransport(URI.create("http://127.0.0.1:" + agentDoor.getPort()))
                .send(state)
                .join();
        assertThat(plain.status()).isEqualTo(400);
    }

    @Test
    void onlyTheOwnerCanReadKeysAndCheckpoints() throws Exception {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> open = files.filter(
                            file -> file.getFileName().toString().endsWith(".key") || file.endsWith("meta"))
                    .filter(file -> !permissions(file).endsWith("------"))
                    .map(Path::toString)
                    .toList();
            assertThat(open).isEmpty();
        }
    }

    private static String permissions(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void refusesRequestsWithoutTls() throws Exception {
        for (URI door : doors) {
            try (java.net.Socket socket = new java.net.Socket("127.0.0.1", door.getPort())) {
                socket.setSoTimeout(20_000);
                socket.getOutputStream()
                        .write("GET /v2/apps HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .startsWith("HTTP/1.1 400")
                        .contains("requires HTTPS");
            }
        }
    }

    @Test
    void runningMasterRenewsItsCertificate() throws IOException {
        X509Certificate before = node("m3").certificate();
        assertThat(MasterRenewal.renewIfDue(tls("m3"), ago(Duration.ofDays(364))))
                .as("it has a day left")
                .isTrue();

        await(() -> ask(doors.get(2), user, METRICS)
                .text()
                .lines()
                .filter(line -> line.startsWith("certificate_expiry_timestamp_seconds{certificate=\"node\"}"))
                .anyMatch(line -> Double.parseDouble(line.substring(line.indexOf(' ')))
                        > (double) before.getNotAfter().toInstant().getEpochSecond()));
        assertThat(ask(agentDoor, node("m3").context(AGENTS), HttpRequest.get("/system/health/v1"))
                        .text())
                .contains("slipway-certificates");
    }

    @Test
    void certificateInASecretIsAProblemUntilItIsReplaced() throws IOException {
        String path = "/secrets/v1/secret/default/edge/certificates/shop";
        for (int days : List.of(20, 90)) {
            ca.issueMaster("x", List.of("shop.example"), Duration.ofDays(days)).write(tls("shop"));
            String body = JSON.writeValueAsString(
                    Map.of("value", Files.readString(tls("shop").resolve("node.pem"))));
            assertThat(ask(doors.get(0), user, HttpRequest.json(days == 20 ? "PUT" : "PATCH", path, body))
                            .status())
                    .isLessThan(300);
            await(() -> ask(leader(), user, HttpRequest.get("/system/health/v1"))
                            .text()
                            .contains("the secret edge/certificates/shop expires on")
                    == (days == 20));
        }
        assertThat(ask(leader(), user, METRICS).text())
                .contains("secret_certificate_expiry_timestamp_seconds{secret=\"edge/certificates/shop\"}");
    }

    @Test
    void commandsNameTheDateOfAnExpiredCertificateAndTheFix() {
        Clock then = ago(Duration.ofDays(3));
        ClusterCa.load(folder.resolve("ca"), then)
                .issueMaster("m9", List.of("127.0.0.1"), Duration.ofDays(1))
                .write(tls("m9"));
        NodeTls expired = NodeTls.open(
                tls("m9"),
                new TlsFolder.Wanted(Peer.Role.MASTER, false, Optional.empty(), List.of()),
                Optional.empty(),
                then);
        HttpServerConfig config = HttpServerConfig.on("127.0.0.1", 0, Set.of())
                .withTls(Optional.of(new ServerTls(expired.frontDoor(), ServerTls.Clients.ANYBODY)));
        try (HttpServer server =
                HttpServer.start(config, request -> CompletableFuture.completedFuture(HttpResponse.empty(200)))) {
            String url = "https://127.0.0.1:" + server.port();
            Duration limit = Duration.ofSeconds(20);
            SlipwayClient client =
                    new SlipwayClient(new NetworkTransport(URI.create(url), limit, limit, Optional.of(user)));

            assertThatThrownBy(() -> client.apps().list())
                    .satisfies(failure -> assertThat(ErrorMessages.of(failure, () -> url))
                            .contains(
                                    "expired on "
                                            + expired.certificate()
                                                    .getNotAfter()
                                                    .toInstant(),
                                    "slipway install deploy"));
        }
    }

    @Test
    void allMastersGetTheHistory() throws IOException {
        HttpRequest chart = HttpRequest.get("/slipway/v1/history/cluster");
        await(() -> json(ask(doors.get(0), user, chart)).path("series").has("memoryTotalBytes"));
        await(() -> Stream.of("m1", "m2", "m3")
                .allMatch(name -> Files.isDirectory(folder.resolve(name).resolve("history"))));
    }

    @Test
    void onlyMastersCopyTheHistory() {
        HttpRequest list = HttpRequest.get("/slipway/v1/history/files");
        HttpRequest put = HttpRequest.json("PUT", list.path() + "/1-1.v1", "");
        for (URI door : doors) {
            for (HttpRequest request : List.of(list, put, put.withHeaders(Headers.of("X-Forwarded-For", "loopback")))) {
                assertThat(ask(door, user, request).text()).contains("Only masters");
                assertThat(send(door, node("a2").context(MASTERS), request).text())
                        .contains("Only masters");
            }
        }
    }
}
