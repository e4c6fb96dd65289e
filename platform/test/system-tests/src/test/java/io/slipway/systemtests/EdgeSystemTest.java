package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package edge with HAProxy, and Pebble as its ACME server, all on loopback. */
@Needs({Need.HAPROXY, Need.PEBBLE, Need.OPENSSL, Need.CHROMIUM})
@SystemTest
@LongTest(guards = "edge")
class EdgeSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String LOOPBACK = "127.0.0.1";

    private final int http = Ports.free();
    private final int https = Ports.free();
    private final int acme = Ports.free();
    private static final String CERTIFICATE = "edge/certificates/acme-localhost";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path folder;

    private Slipway cluster;

    @Test
    void servesAnAppWithTlsAndLosesNoRequestWhileItChanges() throws IOException {
        Process pebble = pebble();
        try (Slipway started = Slipway.up(folder.resolve("home"))) {
            cluster = started;
            assertThat(cluster.cli("edge", "list").err()).contains("'slipway package install edge' installs one");
            install();
            Slipway.await("an answer", SOON, () -> get().equals("200") ? true : null);

            add(
                    "deaf",
                    "'cmd':'sleep 600','healthChecks':[{'protocol':'COMMAND','command':{'value':'true'},'delaySeconds':0}]",
                    "'HAPROXY_0_MODE':'http'");
            noRequestIsLost();
            String list = cli("edge", "list");
            System.out.println(list);
            assertThat(list)
                    .containsPattern("/web +localhost, http :[0-9]+ +2 up")
                    .contains(
                            "Problem: /another does not get localhost: /web has it",
                            "Problem: /broken is left out: HAPROXY_0_BACKEND_WEIGHT is 'x': expected a whole number");
            thePageShowsWhatEdgeReports();
            String first = awaitCertificate();
            assertThat(Commands.attempt(
                                    List.of(
                                            "openssl",
                                            "s_client",
                                            "-connect",
                                            LOOPBACK + ":" + https,
                                            "-servername",
                                            "localhost"),
                                    "",
                                    Map.of())
                            .said())
                    .contains("issuer=CN", "Pebble");

            assertThat(cluster.awaitProblem("route-refused:/another").toString())
                    .contains("/web has it");
            cli("secret", "delete", "--yes", CERTIFICATE);
            killTheProgram();
            assertThat(cli("edge", "list")).contains("/another does not get localhost");
            assertThat(awaitCertificate())
                    .as("a further order with the stored account")
                    .isNotEqualTo(first);
            assertThat(cluster.awaitProblem("app-failing:/deaf").toString())
                    .contains("critical", "1 of 1 ready; still, edge on", "no working backend");
            cli("package", "uninstall", "edge");
            Slipway.await("the end of HAProxy", SOON, () -> get().contains("ConnectException") ? true : null);
        } finally {
            pebble.destroy();
        }
    }

    private void thePageShowsWhatEdgeReports() {
        add(
                "login",
                "'instances':0,'cmd':'true'",
                "'HAPROXY_0_VHOST':'localhost','HAPROXY_0_PATH':'/login','HAPROXY_0_PORT':'0'");
        add(
                "root",
                "'instances':0,'cmd':'true'",
                "'HAPROXY_0_VHOST':'localhost','HAPROXY_0_PATH':'/','HAPROXY_0_PORT':'0'");
        try (UiBrowser browser = new UiBrowser(cluster.url())) {
            browser.open("/ui/networking/edge");
            browser.sees("/root does not get localhost: /web has it");
            browser.sees("/root No route");
            browser.sees("/login localhost/login No backend");
            browser.inspect("edge-routes");
        }
    }

    private String awaitCertificate() {
        Slipway.await(
                "a certificate",
                SOON,
                () -> cli("edge", "list").contains("Certificate acme-localhost: localhost, until") ? true : null);
        return cli("secret", "get", CERTIFICATE);
    }

    private void install() {
        cli(
                "secret",
                "create",
                "edge/authority",
                "--value-file",
                folder.resolve("acme.pem").toString());
        cli(
                "package",
                "install",
                "edge",
                "--wait",
                "--set",
                "service.public=false",
                "--set",
                "listen.address=" + LOOPBACK,
                "--set",
                "listen.http-port=" + http,
                "--set",
                "listen.https-port=" + https,
                "--set",
                "tls.interval=1",
                "--set",
                "tls.acme-directory=https://localhost:" + acme + "/dir",
                "--set",
                "tls.acme-ca=edge/authority");
        add(
                "web",
                "'instances':2,'args':['" + String.join("','", VipSystemTest.program()) + "'],"
                        + "'healthChecks':[{'protocol':'MESOS_HTTP','path':'/health','intervalSeconds':1,'delaySeconds':0,'timeoutSeconds':20}]",
                "'HAPROXY_0_VHOST':'localhost'");
    }

    /** Its HAProxy must free the ports for the next, which removes the keys that it has left. */
    private void killTheProgram() {
        List<String> before = privateFolders();
        assertThat(before).hasSize(1);
        ProcessHandle.of(cluster.pid())
                .orElseThrow()
                .descendants()
                .filter(one -> one.info().command().orElse("").endsWith("/java")
                        && one.info().commandLine().orElse("").endsWith("EdgeProgram"))
                .forEach(ProcessHandle::destroyForcibly);
        Slipway.await(
                "the next instance",
                SOON,
                () -> !privateFolders().containsAll(before)
                                && cluster.cli("edge", "list").exitCode() == 0
                        ? true
                        : null);
    }

    private List<String> privateFolders() {
        return Stream.of(new File("/dev/shm").list())
                .filter(name -> name.startsWith("slipway-edge-" + LOOPBACK + "-" + http + "-"))
                .toList();
    }

    private void noRequestIsLost() {
        Set<String> answers = ConcurrentHashMap.newKeySet();
        AtomicBoolean loading = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    while (loading.get()) {
                        answers.add(get());
                        LockSupport.parkNanos(5_000_000);
                    }
                },
                work -> new Thread(work).start());
        try {
            add("another", "'instances':0,'cmd':'true'", "'HAPROXY_0_VHOST':'localhost'");
            add("broken", "'instances':0,'cmd':'true'", "'HAPROXY_0_BACKEND_WEIGHT':'x'");
            cli("app", "restart", "web", "--wait");
            cli("app", "scale", "web", "9", "--wait");
            cli("app", "scale", "web", "2", "--wait");
            cli("package", "update", "edge", "--set", "timeouts.stop=10", "--wait");
        } finally {
            loading.set(false);
            load.join();
        }
        assertThat(answers).containsExactly("200");
    }

    private Process pebble() throws IOException {
        String certificate = folder.resolve("acme.pem").toString();
        String key = folder.resolve("acme.key").toString();
        Commands.run(
                List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-keyout",
                        key,
                        "-out",
                        certificate,
                        "-subj",
                        "/CN=localhost",
                        "-addext",
                        "subjectAltName=DNS:localhost"),
                "");
        Path config =
                Files.writeString(folder.resolve("pebble.json"), """
                {"pebble":{"listenAddress":"127.0.0.1:%d","certificate":"%s","privateKey":"%s","httpPort":%d,"tlsPort":%d}}
                """.formatted(acme, certificate, key, http, https));
        ProcessBuilder pebble = new ProcessBuilder("pebble", "-config", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("pebble.log").toFile());
        pebble.environment().put("PEBBLE_VA_NOSLEEP", "1");
        return pebble.start();
    }

    private String cli(String... arguments) {
        Slipway.Outcome outcome = cluster.cli(SOON, arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    private void add(String id, String fields, String labels) {
        String app = "{'id':'" + id + "','cpus':0.05,'mem':128," + fields + ",'portDefinitions':[{'port':"
                + Ports.free() + "}],'labels':{'HAPROXY_GROUP':'external'," + labels + "}}";
        HttpResponse<String> response = cluster.send("POST", "/v2/apps", app.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        Slipway.await(
                "the start of " + id,
                SOON,
                () -> cluster.json("/v2/deployments").isEmpty() ? true : null);
    }

    private String get() {
        return client.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + http + "/"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) ->
                        failure == null ? String.valueOf(response.statusCode()) : failure.toString())
                .join();
    }
}
