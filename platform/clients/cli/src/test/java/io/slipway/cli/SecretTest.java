package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretTest {
    private static final String ONE = "/secrets/v1/secret/default/shop/db";

    private final FakeDoor door = new FakeDoor().on("PUT " + ONE, 201, "").on("PATCH " + ONE, 204, "");

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void readsTheValueFromTheInputOrAFile(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key.pem"), "BEGIN\nEND\n");
        assertThat(CommandRun.withInput(door, "one\n", "secret", "create", "shop/db")
                        .out())
                .isEqualTo("Secret shop/db was created.\n");
        CommandRun.withInput(door, "", "secret", "create", "/shop/db", "--value-file", key.toString());
        CommandRun.withInput(door, "two", "secret", "create", "shop/db", "--value-file", "-");

        assertThat(door.bodies("PUT " + ONE))
                .containsExactly("{\"value\":\"one\"}", "{\"value\":\"BEGIN\\nEND\\n\"}", "{\"value\":\"two\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsGivesTheSameValue(String encoding, @TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(folder.resolve("password.txt"), "\ufeffs\u00e9same\r\n", Charset.forName(encoding));

        CommandRun.of(door, "secret", "create", "shop/db", "--value-file", file.toString());

        assertThat(door.bodies("PUT " + ONE)).containsExactly("{\"value\":\"s\u00e9same\"}");
    }

    @Test
    void generatesAHiddenValue() {
        CommandRun made = CommandRun.of(door, "secret", "create", "shop/db", "--generate");
        assertThat(door.bodies("PUT " + ONE).get(0)).matches("\\{\"value\":\"[0-9a-f]{40}\"}");
        assertThat(made.out()).contains("slipway secret get shop/db").doesNotContainPattern("[0-9a-f]{40}");
    }

    @Test
    void replacesOnlyWithTheOption() {
        door.on("PUT " + ONE, 409, "{\"description\":\"there is a secret 'shop/db' already\"}");
        CommandRun refused = CommandRun.withInput(door, "x", "secret", "create", "shop/db");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("there is a secret 'shop/db' already");
        CommandRun replaced = CommandRun.withInput(door, "x", "secret", "create", "shop/db", "--replace");
        assertThat(replaced.out()).isEqualTo("Secret shop/db has a new value.\n");
        assertThat(door.bodies("PATCH " + ONE)).hasSize(1);
    }

    @Test
    void refusesEmptyValues() {
        assertThat(CommandRun.withInput(door, "\n", "secret", "create", "shop/db"))
                .satisfies(run -> assertThat(run.exitCode()).isEqualTo(2))
                .satisfies(run -> assertThat(run.err()).contains("the value is empty"));
        assertThat(door.bodies("PUT " + ONE)).isEmpty();
    }

    @Test
    void readsAndLists() {
        door.on("GET " + ONE, 200, "{\"value\":\"one\"}")
                .on("GET /secrets/v1/secret/default/shop", 200, "{\"array\":[\"db\",\"web/key\"]}")
                .on(
                        "GET /secrets/v1/secret/default/none",
                        http -> http.query().first("list").isPresent()
                                ? HttpResponse.json(200, "{}")
                                : HttpResponse.message(404, "no"));

        assertThat(CommandRun.of(door, "secret", "get", "shop/db").out()).isEqualTo("one\n");
        assertThat(CommandRun.of(door, "secret", "list", "/shop/").out()).isEqualTo("shop/db\nshop/web/key\n");

        assertThat(CommandRun.of(door, "secret", "get", "none").err()).contains("there is no secret 'none'");
        assertThat(CommandRun.of(door, "secret", "delete", "none").err()).contains("there is no secret 'none'");
    }

    @Test
    void aRefusedRestartDoesNotStopTheOthers() {
        door.on("GET " + ONE, 200, """
                {"secrets":[{"path":"shop/db","users":[{"kind":"app","id":"/a","instances":1},
                {"kind":"job","id":"sum"},{"kind":"pod","id":"/b","instances":2}]}]}""")
                .on("POST /v2/apps/a/restart", 403, "{\"message\":\"not yours\"}")
                .on("POST /v2/apps/b/restart", 200, "{}");
        CommandRun run = CommandRun.of(door, "secret", "restart", "shop/db");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("Restarting pod /b", "/a: not yours").doesNotContain("sum");
    }

    @Test
    void aRestartIsNotCalledDoneWithoutWaiting() {
        door.on("GET " + ONE, 200, """
                {"secrets":[{"path":"shop/db","users":[{"kind":"app","id":"/a","instances":1}]}]}""").on("POST /v2/apps/a/restart", 200, "{}");
        assertThat(CommandRun.of(door, "secret", "restart", "shop/db").out()).isEqualTo("Began to restart /a.\n");
    }

    @Test
    void onlyForceDeletesWhatIsInUse() {
        door.on("GET " + ONE, 200, "{\"secrets\":[{\"path\":\"shop/db\"}]}");
        door.on(
                "DELETE " + ONE,
                request -> request.query().first("force").isPresent()
                        ? HttpResponse.empty(204)
                        : HttpResponse.message(409, "it is needed"));

        assertThat(CommandRun.of(door, "secret", "delete", "shop/db", "--yes").exitCode())
                .isOne();
        assertThat(CommandRun.of(door, "secret", "delete", "shop/db", "--force", "--yes")
                        .out())
                .isEqualTo("Secret shop/db was deleted.\n");
    }

    @Test
    void anEqualValueRestartsOnlyTasksThatLackIt() {
        door.on("PUT " + ONE, 409, "{}")
                .on("POST /v2/apps/b/restart", 200, "{}")
                .on("GET " + ONE, 200, """
{"secrets":[{"path":"shop/db","versions":[{"number":2,"created":"2026-01-01T00:00:00Z"}],
  "users":[{"kind":"app","id":"/a","instances":1},{"kind":"app","id":"/b","instances":1,"outdated":1}]}]}""");

        CommandRun run = CommandRun.withInput(door, "x", "secret", "create", "shop/db", "--replace", "--restart");

        assertThat(run.out()).isEqualTo("Secret shop/db is unchanged.\n");
        assertThat(run.err()).isEqualTo("Restarting app /b.\n");
    }
}
