package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An app with secrets that is reached through the front door. */
@SystemTest
class ServicesSystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String VALUE = "s3cret 'value'";

    /** Responds with the request and the app's secrets. */
    private static final String PROGRAM = """
            import com.sun.net.httpserver.HttpServer;
            import java.net.InetSocketAddress;
            import java.nio.file.*;

            class Serve {
                public static void main(String[] args) throws Exception {
                    var server = HttpServer.create(new InetSocketAddress(Integer.parseInt(System.getenv("PORT0"))), 0);
                    server.createContext("/", exchange -> {
                        var text = exchange.getRequestMethod() + " " + exchange.getRequestURI()
                                + "\\n" + exchange.getRequestHeaders().getFirst("X-Forwarded-Prefix")
                                + "\\n" + System.getenv("TOKEN") + "\\n" + Files.readString(Path.of("keys/token"));
                        exchange.getResponseHeaders().add("Location", "/next");
                        exchange.sendResponseHeaders(200, 0);
                        try (var out = exchange.getResponseBody()) {
                            out.write(text.getBytes());
                        }
                    });
                    server.start();
                }
            }
            """;

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void up() {
        slipway = Slipway.withTeam(folder.resolve("home"));
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static String app(String id, String command) {
        return """
                {"id":"%s","cmd":"%s","cpus":0.1,"mem":256,"backoffSeconds":1,
                 "secrets":{"t":{"source":"shop/token"}},
                 "env":{"TOKEN":{"secret":"t"}},
                 "container":{"type":"MESOS","volumes":[{"containerPath":"keys/token","secret":"t"}]},
                 "portDefinitions":[{"port":0}],
                 "labels":{"DCOS_SERVICE_NAME":"shop","DCOS_SERVICE_SCHEME":"http","DCOS_SERVICE_PORT_INDEX":"0"}}
                """.formatted(id, command);
    }

    @Test
    void anAppGetsItsSecretsAndIsReachableByName() throws IOException {
        Path value = Files.writeString(folder.resolve("value"), VALUE + "\n");
        Slipway.Outcome made = slipway.cli("secret", "create", "shop/token", "--value-file", value.toString());
        assertThat(made.exitCode()).as(made.err()).isZero();
        Path program = Files.writeString(folder.resolve("Serve.java"), PROGRAM);
        HttpResponse<String> created =
                slipway.send("POST", "/v2/apps", app("/shop/web", "exec $JAVA_HOME/bin/java " + program));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);

        HttpResponse<String> answer = Slipway.await("the service to answer", SOON, () -> {
            HttpResponse<String> one = slipway.get("/service/shop/a%2Fb?c=d");
            return one.statusCode() == 200 ? one : null;
        });
        assertThat(answer.body()).isEqualTo("GET /a%2Fb?c=d\n/service/shop\n" + VALUE + "\n" + VALUE);
        assertThat(answer.headers().firstValue("Location")).contains("/service/shop/next");
        assertThat(slipway.get("/service/none/").body()).isEqualTo("404 Not Found: service not found.");

        for (String page : List.of("/v2/apps?embed=apps.tasks", "/v2/groups", "/mesos/state", "/v2/queue")) {
            assertThat(slipway.get(page).body()).as(page).doesNotContain("s3cret");
        }
        assertThat(filesWith("s3cret")).allMatch(file -> file.startsWith("log/") || file.contains("/secrets/"));
        assertThat(slipway.cli("secret", "list").out()).isEqualTo("shop/token\n");
    }

    /** Files come and go meanwhile. */
    private static List<String> filesWith(String text) throws IOException {
        List<String> found = new ArrayList<>();
        Files.walkFileTree(slipway.home(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && contains(file, text)) {
                    found.add(slipway.home().relativize(file).toString());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    private static boolean contains(Path file, String text) {
        try {
            return new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            return false; // gone meanwhile
        }
    }

    @Test
    void theStatusOfAnAppReportsAMissingSecret() {
        slipway.send("POST", "/v2/apps", app("/poor", "true").replace("shop/token", "no/such"));

        JsonNode failure = Slipway.await("a failure", SOON, () -> {
            JsonNode last = slipway.json("/v2/apps/poor").path("app").path("lastTaskFailure");
            return last.isMissingNode() ? null : last;
        });
        assertThat(failure.path("message").asText()).contains("there is no secret 'no/such'");
        assertThat(slipway.cli("app", "show", "/poor").out()).contains("there is no secret 'no/such'");
        slipway.send("DELETE", "/v2/apps/poor", "");
    }

    @Test
    void aConfigFileIsFilledInAndKeepsItsSecretFromDeletion() {
        String secret = "/secrets/v1/secret/default/ini/key";
        slipway.send("PUT", secret, "{\"value\":\"k\"}");
        slipway.send("POST", "/v2/apps", """
                {"id":"/ini","cmd":"cat conf/a.ini; exec sleep 1000","cpus":0.1,"mem":32,
                 "secrets":{"s":{"source":"ini/key"}},
                 "files":[{"path":"conf/a.ini","template":"{{env.MARATHON_APP_ID}}={{secret.s}}\\n"}]}""");
        slipway.awaitRunning("ini", 1, SOON);
        Slipway.await(
                "its output",
                SOON,
                () -> slipway.cli("app", "log", "/ini").out().contains("/ini=k") ? true : null);
        assertThat(slipway.send("DELETE", secret + "?force=false", "").statusCode())
                .isEqualTo(409);
        slipway.send("DELETE", "/v2/apps/ini?force=true", "");
        assertThat(slipway.send("DELETE", secret + "?force=false", "").statusCode())
                .isEqualTo(204);
    }

    @Test
    void aServiceNamesTheSecretsThatItReadsWhileItRuns() {
        String store = "/secrets/v1/secret/default/db/";
        List.of("users/ann", "users-old").forEach(name -> slipway.send("PUT", store + name, "{\"value\":\"k\"}"));
        slipway.send("POST", "/v2/apps", """
                {"id":"/db","cmd":"true","instances":0,"labels":{"SLIPWAY_NEEDS_SECRETS":"tls, users"}}""");
        assertThat(slipway.send("DELETE", store + "users-old?force=false", "").statusCode())
                .isEqualTo(204);
        assertThat(slipway.send("DELETE", store + "users/ann?force=false", "").body())
                .contains("needed by app /db");
        assertThat(slipway.send("DELETE", store + "users/ann?force=true", "").statusCode())
                .isEqualTo(204);
    }
}
