package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Commands;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code slipway up --auth} and the commands of a logged-in user, from the first password to the audit log. */
@SystemTest
class AuthSystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String DEV_PASSWORD = "a long password of dev";

    @TempDir
    Path folder;

    private Slipway.Outcome cli(String url, String... arguments) {
        return Slipway.run(
                Map.of(
                        "SLIPWAY_URL",
                        url,
                        "SLIPWAY_CONFIG",
                        folder.resolve("config").toString()),
                SOON,
                arguments);
    }

    /** Runs a command with standard input. */
    private String typed(String url, String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "SLIPWAY_URL=" + url,
                "SLIPWAY_CONFIG=" + folder.resolve("config"),
                Slipway.LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        return Commands.run(command, input);
    }

    @Test
    void fromTheFirstPasswordToTheAuditLog() throws IOException, InterruptedException {
        try (Slipway slipway = Slipway.up(folder.resolve("home"), "--auth", "--extra-ports", "0")) {
            String url = slipway.url();
            String password = passwordIn(slipway);
            assertThat(cli(url, "app", "list").err()).contains("slipway auth login");
            typed(url, password + "\n", "auth", "login", "--user", "admin", "--password-stdin");
            String user = "auth user add dev --role developer:/team --password-stdin";
            typed(url, DEV_PASSWORD + "\n", user.split(" "));
            assertThat(cli(url, "auth", "user", "list").out()).contains("dev", "developer:/team");
            String token = typed(url, "", "auth", "token", "create", "ci", "--for", "dev", "--json");
            String text = Slipway.JSON.readTree(token).path("token").asText();
            assertThat(text).isNotEmpty();

            anExtraPortHasTheSameLogins(slipway, text);
            assertThat(add(url, text, "/team/a")).isZero();
            assertThat(add(url, text, "/other")).isEqualTo(1);
            assertThat(cli(url, "policy", "show", "/team/a").out()).contains("are enforced", "run as team-team");
            slipway.kill();
            slipway.start();
            assertThat(slipway.output().split("admin, password ", -1))
                    .as("shown by the first start only")
                    .hasSize(2);
            assertThat(slipway.output()).doesNotContain("no login");
            slipway.logIn("admin", password);
            assertThat(add(slipway.url(), text, "/team/b")).isZero();
            restoringAVersionChecksPermissions(slipway, text);
            commandsNeedTheSecretsOfTheirTask(slipway, text);
            CompletableFuture<HttpResponse<String>> events = CompletableFuture.supplyAsync(
                    () -> Slipway.at(slipway.url())
                            .get("/v2/events", "Accept", "text/event-stream", "Authorization", "token=" + text),
                    Blocking.THREADS);
            typed(slipway.url(), password + "\n", "auth", "login", "--user", "admin", "--password-stdin");
            assertThat(cli(slipway.url(), "auth", "token", "revoke", "--all-of", "dev")
                            .exitCode())
                    .isZero();
            assertThat(events).as("ends with the token").succeedsWithin(SOON);
            assertThat(add(slipway.url(), text, "/team/c")).isEqualTo(1);

            String logs = logs();
            assertThat(logs)
                    .contains("\"concerns\":\"/team/a\"", "\"who\":\"dev\"")
                    .doesNotContain(password, DEV_PASSWORD, text, "$2a$");
            PermissionTable.check(slipway);
        }
    }

    private static void anExtraPortHasTheSameLogins(Slipway slipway, String token) throws IOException {
        Matcher port = Pattern.compile("listening on (\\S+) too")
                .matcher(Files.readString(slipway.home().resolve("logs/slipway.log")));
        assertThat(port.find()).isTrue();
        Slipway extra = Slipway.at("http://" + port.group(1));
        for (String path : List.of("/v2/apps", "/master/state")) {
            assertThat(extra.get(path).statusCode()).isEqualTo(401);
            assertThat(extra.get(path, "Authorization", "token=" + token).statusCode())
                    .isEqualTo(200);
        }
    }

    /** The scheduler checks a restored version against the permissions of the user who restores it. */
    private static void restoringAVersionChecksPermissions(Slipway operator, String developer) throws IOException {
        String app = "/v2/apps/team/given";
        String secret = "{\"cmd\":\"sleep 9\",\"instances\":0,\"secrets\":{\"s\":{\"source\":\"ops/key\"}},"
                + "\"env\":{\"S\":{\"secret\":\"s\"}}}";
        assertThat(operator.send("PUT", app, secret).statusCode()).isEqualTo(201);
        String version = operator.json(app).path("app").path("version").asText();
        assertThat(operator.send("PUT", app + "?force=true", "{\"secrets\":{},\"env\":{}}")
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<String> back = Slipway.at(operator.url())
                .send("PUT", app, "{\"version\":\"" + version + "\"}", "Authorization", "token=" + developer);
        assertThat(back.statusCode()).as(back.body()).isEqualTo(403);
        assertThat(back.body()).contains("dev may not use the secret 'ops/key'");
    }

    private static void commandsNeedTheSecretsOfTheirTask(Slipway operator, String developer) {
        for (String owner : List.of("team", "bank")) {
            operator.send("PUT", "/secrets/v1/secret/default/" + owner + "/key", "{\"value\":\"hidden\"}");
            operator.send("PUT", "/v2/apps/team/uses-" + owner, """
                    {"cmd":"sleep 3600","cpus":0.01,"mem":16,"secrets":{"s":{"source":"%s/key"}},
                    "env":{"S":{"secret":"s"}}}""".formatted(owner));
            JsonNode task = operator.awaitRunning("team/uses-" + owner, 1, SOON).get(0);
            String exec = "/agent/" + task.path("slaveId").asText() + "/exec?task="
                    + task.path("id").asText();
            String command = "{\"command\":[\"printenv\",\"S\"]}";

            HttpResponse<String> answer =
                    Slipway.at(operator.url()).send("POST", exec, command, "Authorization", "token=" + developer);

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(owner.equals("team") ? 201 : 403);
            assertThat(operator.send("POST", exec, command).statusCode()).isEqualTo(201);
        }
    }

    private int add(String url, String token, String id) throws IOException {
        Path app = folder.resolve("app.json");
        Files.writeString(app, "{\"id\":\"" + id + "\",\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":16}");
        return Slipway.run(
                        Map.of("SLIPWAY_URL", url, "SLIPWAY_TOKEN", token),
                        SOON,
                        "app",
                        "add",
                        "--file",
                        app.toString())
                .exitCode();
    }

    static String passwordIn(Slipway slipway) {
        Pattern line = Pattern.compile("user\\s+admin, password (\\S+)");
        return Slipway.await("the first password", SOON, () -> {
            Matcher matcher = line.matcher(slipway.output());
            return matcher.find() ? matcher.group(1) : null;
        });
    }

    private String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(folder.resolve("home").resolve("logs"))) {
            for (Path file : files.toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }
}
