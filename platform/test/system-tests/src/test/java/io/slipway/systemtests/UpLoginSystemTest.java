package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain {@code slipway up} is closed to everybody but the user who has started it. */
@SystemTest
class UpLoginSystemTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String WHOAMI = "/acs/api/v1/auth/whoami";

    @TempDir
    private Path folder;

    @Test
    void commandsBrowsersAndTasksLogInWithoutAPassword() throws IOException {
        try (Slipway owner = Slipway.asOwner(folder.resolve("home"))) {
            Slipway other = Slipway.at(owner.url());
            HttpResponse<String> refused = other.get("/v2/apps");
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.body()).contains("slipway auth token");
            assertThat(other.get("/package/files/" + "0".repeat(64)).statusCode())
                    .isEqualTo(401);
            assertThat(other.send("POST", "/acs/api/v1/auth/login", "{\"uid\":\"admin\",\"password\":\" \"}")
                            .statusCode())
                    .isEqualTo(401);
            Path file = folder.resolve(
                    "config/up/127.0.0.1-" + URI.create(owner.url()).getPort());
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(owner.output()).as("a file that others can read").doesNotContain("token=");

            String link = owner.cli("open", "--print").out().strip();
            HttpResponse<String> entered = other.get(link);
            assertThat(entered.headers().firstValue("Location")).contains("/ui/");
            String cookie =
                    entered.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
            assertThat(other.get(WHOAMI, "Cookie", cookie).body()).contains("\"uid\":\"admin\"");

            assertThat(owner.get("/slipway/v1/discovery/masters/1/metrics").body())
                    .contains("slipway_build_info");
            Path backup = folder.resolve("by-hand.backup");
            assertThat(owner.cli("backup", backup.toString()).exitCode()).isZero();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                    .isEqualTo("rw-------");

            String token = taskToken(owner);
            assertThat(other.get("/v2/apps", "Authorization", "token=" + token).statusCode())
                    .isEqualTo(200);
            assertThat(other.send("DELETE", "/v2/apps/task", "", "Authorization", "token=" + token)
                            .statusCode())
                    .isEqualTo(403);
            assertThat(other.get("/v2/apps", "Authorization", "token=" + "0".repeat(64), "X-Slipway-Task", "task.1")
                            .statusCode())
                    .isEqualTo(401);

            owner.terminate();
            assertThat(file).doesNotExist();
            owner.start();
            assertThat(other.get(link).statusCode())
                    .as("the link of the earlier start")
                    .isEqualTo(401);
            assertThat(other.get(WHOAMI, "Cookie", cookie).statusCode()).isEqualTo(200);
            assertThat(other.get("/v2/apps", "Authorization", "token=" + token).statusCode())
                    .as("a task that has kept running")
                    .isEqualTo(200);
        }
    }

    private static String taskToken(Slipway owner) {
        owner.put("/v2/apps/task", "{'cmd':'echo $SLIPWAY_TOKEN; exec sleep 600','cpus':0.1,'mem':32}");
        owner.awaitRunning("task", 1, SOON);
        return Slipway.await("the task's token", SOON, () -> {
            String printed = owner.cli("app", "log", "/task").out().strip();
            return printed.length() < 64 ? null : printed.substring(printed.length() - 64);
        });
    }

    @Test
    void aHomeWithUsersNeverStartsOpenAndItsOwnerCanSetAPassword() {
        Path home = folder.resolve("home");
        Slipway.asOwner(home).close();
        Slipway.Outcome open =
                Slipway.run(Map.of(), SOON, "up", "--no-login", "--port", "0", "--home", home.toString());
        assertThat(open.exitCode()).isEqualTo(1);
        assertThat(open.err()).contains(home + " has users");

        try (Slipway named = Slipway.up(home, "--auth")) {
            named.logIn("admin", AuthSystemTest.passwordIn(named));
            assertThat(named.get(WHOAMI).statusCode()).isEqualTo(200);
        }
        try (Slipway owner = Slipway.asOwner(home)) {
            assertThat(Slipway.at(owner.url()).get("/v2/apps").statusCode()).isEqualTo(401);
            TypedCommands shell = owner.shell(folder);
            shell.run("echo a new long password | slipway auth user passwd admin --password-stdin");
            assertThat(Slipway.at(owner.url()).logIn("admin", "a new long password"))
                    .isNotEmpty();

            assertThat(shell.run("""
                    echo a password of ann | slipway auth user add ann --role viewer:/shop --password-stdin
                    echo a password of ann | slipway auth login --user ann --password-stdin
                    slipway auth whoami
                    slipway auth logout
                    slipway auth whoami""")).containsSubsequence("ann at http", "admin at http");

            shell.run("echo a password of ann | slipway auth login --user ann --password-stdin");
            owner.terminate();
            owner.start();
            assertThat(shell.run("slipway auth logout; slipway auth whoami")).contains("admin at http");
        }
    }

    @Test
    void aRestoreDoesNotReviveRevokedAccess() throws IOException {
        Path location = folder.resolve("work/backups");
        String kept;
        List<String> revoked;
        try (Slipway lost = Slipway.asOwner(folder.resolve("home"))) {
            for (String name : List.of("ann", "bob", "cleo")) {
                lost.developer(name, "/shop");
            }
            String login = Slipway.at(lost.url()).logIn("cleo", "a long password of cleo");
            kept = newToken(lost, "kept");
            revoked = List.of(newToken(lost, "leaked"), login);
            TypedCommands shell = lost.shell(folder);
            shell.run("""
                    slipway backup schedule --to "$PWD/backups" --key-file backup.key --no-volumes
                    slipway backup run
                    slipway backup fetch --from backups --output state.backup""");
            awaitNotes(location, "\"given\":[\"");

            lost.send("DELETE", "/acs/api/v1/users/ann", "");
            lost.send("PATCH", "/acs/api/v1/users/bob", "{\"password\":\"another long password\"}");
            shell.run("slipway auth user revoke cleo developer /shop");
            for (String token : revoked) {
                assertThat(Slipway.at(lost.url())
                                .send("POST", "/acs/api/v1/auth/logout", "", "Authorization", "token=" + token)
                                .statusCode())
                        .isEqualTo(204);
            }
            awaitNotes(location, "\",\"token ");
            shell.run("slipway restore state.backup --key-file backup.key --home ../restored");
        }
        try (Slipway restored = Slipway.asOwner(folder.resolve("restored"))) {
            Slipway client = Slipway.at(restored.url());
            assertThat(client.get(WHOAMI, "Authorization", "token=" + kept).statusCode())
                    .isEqualTo(200);
            assertThat(revoked)
                    .allMatch(token -> client.get(WHOAMI, "Authorization", "token=" + token)
                                    .statusCode()
                            == 401);
            assertThat(restored.get("/acs/api/v1/users/ann").statusCode()).isEqualTo(404);
            assertThat(client.logIn("bob", "a long password of bob")).isEmpty();
            assertThat(client.logIn("cleo", "a long password of cleo")).isNotEmpty();
            assertThat(client.get("/v2/apps").statusCode())
                    .as("without her role")
                    .isEqualTo(403);
            Path report = folder.resolve("restored/restore-report.txt");
            Await.until("the report", () -> Files.exists(report));
            assertThat(report).content().contains("Revoked again: the user ann.", "the password of bob");
        }
    }

    private static String newToken(Slipway cluster, String name) {
        return cluster.cli("auth", "token", "create", name).out().strip();
    }

    private static void awaitNotes(Path location, String text) {
        Await.until("the notes of revocations", () -> {
            try (var files = Files.newDirectoryStream(location, "*.revoked")) {
                for (Path file : files) {
                    if (Files.readString(file).contains(text)) {
                        return true;
                    }
                }
                return false;
            }
        });
    }
}
