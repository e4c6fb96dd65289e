package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts delete data only with {@code --yes}, and only after the cluster has said what is at stake. */
class DeletionTest {
    private static final String VOLUMES = "GET /slipway/v1/volumes";
    private static final String SECRET = "GET /secrets/v1/secret/default/shop/key";

    private final FakeDoor door = new FakeDoor()
            .on("GET /v2/apps/db", 200, "{\"app\":{\"id\":\"/db\"}}")
            .on("GET /v2/pods/::status", 200, "[{\"id\":\"/pair\",\"spec\":{\"id\":\"/pair\"}}]")
            .on("GET /v2/groups/shop", 200, "{\"id\":\"/shop\"}")
            .on("GET /secrets/v1/secret/default/shop", 200, "{\"array\":[\"key\"]}")
            .on(SECRET, 200, "{\"secrets\":[{\"path\":\"shop/key\"}]}")
            .on("GET /mesos/slaves", 200, "{\"slaves\":[{\"id\":\"S0\",\"hostname\":\"one\",\"active\":true}]}")
            .on("GET /slipway/v1/folders", 200, """
                    {"folders":[{"name":"a","path":"/pr","preview":{"expires":"2030-01-01T00:00:00Z"}}]}""")
            .on(VOLUMES, 200, """
                    {"volumes":[{"id":"v","app":"/db","instance":0,"agentId":"S0","host":"one","state":"kept",
                    "kind":"persistent","recorded":true}]}""")
            .on("POST /package/list", 200, """
                    {"packages":[{"appId":"/db","packageInformation":{"packageDefinition":{"name":"kafka"}}}]}""");

    @AfterEach
    void close() {
        door.close();
    }

    /** Each command with the request that shows what it would delete. */
    static Stream<Arguments> guarded() {
        return Stream.of(
                Arguments.of("app remove db --wipe", VOLUMES),
                Arguments.of("pod remove pair --wipe", VOLUMES),
                Arguments.of("group remove shop --wipe", VOLUMES),
                Arguments.of("group remove shop --secrets", "GET /secrets/v1/secret/default/shop"),
                Arguments.of("package uninstall kafka --wipe", VOLUMES),
                Arguments.of("team remove shop --wipe", VOLUMES),
                Arguments.of("preview remove pr", VOLUMES),
                Arguments.of("preview remove pr", "GET /slipway/v1/folders"),
                Arguments.of("volume remove db", VOLUMES),
                Arguments.of("node remove one", VOLUMES),
                Arguments.of("node drain one --gone", VOLUMES),
                Arguments.of("secret remove shop/key", SECRET),
                Arguments.of("secret remove shop/key --force", SECRET),
                Arguments.of("service db replace db-0", VOLUMES),
                Arguments.of("service db plan start restore", "GET /v2/apps/db"));
    }

    static Stream<String> commands() {
        return Stream.concat(
                guarded().map(row -> (String) row.get()[0]).distinct(),
                Stream.of(
                                "replace",
                                "topic-delete",
                                "user-delete",
                                "clear-snapshots",
                                "delete-backup",
                                "delete-backups",
                                "discard-copies")
                        .map(plan -> "service db plan start " + plan));
    }

    private CommandRun run(String command) {
        return CommandRun.of(door, command.split(" "));
    }

    private List<String> changes() {
        return door.asked.stream()
                .filter(request -> !request.method().equals("GET")
                        && !request.path().matches("/package/list|/cosmos/service/removal"))
                .map(HttpRequest::path)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void needsYesWithoutATerminal(String command) {
        CommandRun refused = run(command);

        assertThat(refused.err()).contains("there is no terminal to ask for confirmation; use --yes");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(changes()).isEmpty();

        CommandRun agreed = run(command + " --yes");
        assertThat(changes()).as(agreed.err()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("guarded")
    void stopsIfItCannotLookUpWhatIsAtStake(String command, String lookUp) {
        for (int status : List.of(403, 404, 500)) {
            door.on(lookUp, status, "{\"message\":\"no\"}");

            assertThat(run(command + " --yes").exitCode()).as("%d", status).isOne();
            assertThat(changes()).as("%d", status).isEmpty();
        }
    }

    @Test
    void aNodeWithoutVolumesAndARestoreOfCassandraNeedNoConsent() {
        door.on(VOLUMES, 200, "{}")
                .on("GET /v2/apps/db", 200, "{\"app\":{\"labels\":{\"DCOS_PACKAGE_NAME\":\"cassandra\"}}}");

        run("node drain one --gone");
        run("service db plan start restore");

        assertThat(changes()).hasSize(2);
    }

    @Test
    void yesAloneDoesNotReplaceTheOnlyCopy() {
        String start = "POST /service/db/v1/plans/replace/start";
        door.on("GET /services/db/v1/instances/0/copies", 200, "{\"reasons\":[\"it is the only node\"]}")
                .on(start, 409, "{\"message\":\"db-0 may have the only copy\",\"code\":\"deletes-data\"}");

        CommandRun refused = run("service db replace db-0 --yes");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("only copy of its data: it is the only node", "--only-copy");
        assertThat(door.bodies(start)).noneMatch(body -> body.contains("delete_data"));

        run("service db replace db-0 --yes --only-copy");
        assertThat(door.bodies(start).getLast()).contains("\"delete_data\":\"true\"");
        assertThat(run("volume remove db").err()).contains("Instance 0 of /db may have the only copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app remove db", "group remove shop", "package uninstall kafka"})
    void aRemovalNamesTheUsersFirst(String command) {
        door.on("POST /cosmos/service/removal", 200, "{\"usedBy\":[\"/web\"]}");
        assertThat(run(command + " --wipe").err()).contains("and fail without it:\n  /web\n");

        door.on("POST /cosmos/service/removal", 500, "{}");
        assertThat(run(command + " --wipe --yes").exitCode()).isOne();
        assertThat(changes()).isEmpty();
    }
}
