package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeTest {
    private static final String CALLS = "POST /mesos/api/v1";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void threeNodes() {
        door.on(CALLS, http -> HttpResponse.empty(200));
        nodes("");
    }

    private void nodes(String more) {
        door.on(
                "GET /mesos/slaves",
                200,
                "{\"slaves\":[" + node("m-S0", "one", "\"active\":true" + more) + ","
                        + node("m-S1", "two", "\"active\":true,\"used_resources\":{\"cpus\":1.5,\"mem\":64}") + ","
                        + node("n-S0", "two", "\"active\":false") + "]}");
    }

    private static String node(String id, String hostname, String more) {
        return "{\"id\":\"" + id + "\",\"hostname\":\"" + hostname + "\",\"resources\":{\"cpus\":4}," + more + "}";
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void drainsANodeWithTheGivenLimits() {
        CommandRun plain = CommandRun.of(door, "node", "drain", "one");
        assertThat(plain.err()).isEmpty();
        assertThat(plain.out()).startsWith("Node one (m-S0) is draining");
        CommandRun all = CommandRun.of(
                door,
                "node",
                "drain",
                "m-S0",
                "--deadline=10m",
                "--max-parallel=2",
                "--max-grace=30s",
                "--gone",
                "--finish-limit=0");
        assertThat(all.exitCode()).isZero();
        assertThat(door.bodies(CALLS))
                .containsExactly(
                        "{\"type\":\"DRAIN_AGENT\",\"drain_agent\":{\"agent_id\":{\"value\":\"m-S0\"},"
                                + "\"mark_gone\":false,\"finish_limit\":{\"nanoseconds\":3600000000000}}}",
                        "{\"type\":\"DRAIN_AGENT\",\"drain_agent\":{\"agent_id\":{\"value\":\"m-S0\"},"
                                + "\"mark_gone\":true,\"max_grace_period\":{\"nanoseconds\":30000000000},"
                                + "\"deadline\":{\"nanoseconds\":600000000000},\"max_parallel\":2}}");
    }

    @Test
    void buildsAndJobsGetHalfOfATimeoutUnlessTheyHaveALimit() {
        nodes(",\"deactivated\":true,\"drain_info\":{\"state\":\"DRAINED\"}");
        CommandRun.of(door, "node", "drain", "one", "--wait", "--timeout=10s");
        CommandRun.of(door, "node", "drain", "one", "--wait=10s", "--finish-limit=1m");

        assertThat(door.bodies(CALLS))
                .satisfiesExactly(
                        body -> assertThat(body).contains("\"finish_limit\":{\"nanoseconds\":5000000000}"),
                        body -> assertThat(body).contains("\"finish_limit\":{\"nanoseconds\":60000000000}"));
    }

    @Test
    void emptyNodeNamesAreUsageErrors() {
        door.on("GET /mesos/slaves", 200, "{\"slaves\":[" + node("m-S0", "one", "\"active\":true") + "]}");
        for (String verb : List.of("drain", "remove", "activate")) {
            CommandRun run = CommandRun.of(door, "node", verb, "");
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("the node name is empty");
        }
        assertThat(door.bodies(CALLS)).isEmpty();
    }

    @Test
    void showsTheLogOfTheOnlyNode() {
        door.on("GET /agent/m-S0/files/read", http -> HttpResponse.json(200, "{\"data\":\"\",\"offset\":0}"));
        CommandRun several = CommandRun.of(door, "node", "log");
        assertThat(several.exitCode()).isEqualTo(2);
        assertThat(several.err()).contains("specify one of the nodes: one (m-S0), two (m-S1), two (n-S0).");
        assertThat(CommandRun.of(door, "node", "log", "two").err()).contains("'two' matches several nodes");
        door.on("GET /mesos/slaves", 200, "{\"slaves\":[" + node("m-S0", "one", "\"active\":true") + "]}");
        assertThat(CommandRun.of(door, "node", "log").err()).contains("one has no log file");
    }

    @Test
    void createsListsAndRevokesJoinTokens() {
        door.on(
                "POST /system/v1/join-tokens",
                201,
                "{\"id\":\"ab12\",\"token\":\"ab12.secret\",\"expires\":\"2026-01-01T01:00:00Z\",\"ca_fingerprint\":\"f0\"}");
        door.on(
                "GET /system/v1/join-tokens",
                200,
                "{\"tokens\":[{\"id\":\"ab12\",\"expires\":\"2026-01-01T01:00:00Z\",\"state\":\"used\",\"name\":\"a1\","
                        + "\"used_by\":\"a1\"}]}");
        door.on("DELETE /system/v1/join-tokens/ab12", 200, "{\"message\":\"done\"}");

        CommandRun made = CommandRun.of(door, "node", "token", "create", "--name", "a1", "--expires", "15m");
        assertThat(made.out())
                .contains("valid for a1 until 2026-01-01T01:00:00Z", "  ab12.secret", "ca-fingerprint = f0");
        assertThat(door.bodies("POST /system/v1/join-tokens"))
                .containsExactly("{\"role\":\"agent\",\"expires\":\"15m\",\"name\":\"a1\"}");
        assertThat(CommandRun.of(door, "node", "token", "list").out())
                .contains("ab12   used   a1     2026-01-01T01:00:00Z  a1");
        CommandRun revoked = CommandRun.of(door, "node", "token", "revoke", "ab12.secret");
        assertThat(revoked.err()).isEmpty();
        assertThat(revoked.out()).contains("Join token ab12 was revoked");
    }

    @Test
    void createsAndListsReusableTokens() {
        String route = "POST /system/v1/reusable-join-tokens";
        String token = "{'id':'ab12','state':'valid','expires':'9999-12-31T23:59:59Z','reusable':{'uses':5,'used':2,"
                + "'terms':{'attributes':{'pool':'ci'}}}}";
        door.on(route, 201, token.replace('\'', '"'));
        door.on("GET /system/v1/join-tokens", 200, ("{'tokens':[" + token + "]}").replace('\'', '"'));

        assertThat(CommandRun.of(
                                door,
                                "node token create --uses 5 --expires never --pool ci --attribute zone:a".split(" "))
                        .out())
                .contains("valid for up to 5 machines until it is revoked");
        assertThat(door.bodies(route))
                .singleElement()
                .asString()
                .contains("\"uses\":5", "\"expires\":\"never\"", "\"pool\":\"ci\"", "\"attributes\":{\"zone\":\"a\"}");
        assertThat(CommandRun.of(door, "node", "token", "list").out())
                .containsPattern("machines pool:ci +never +2 of 5");
        assertThat(List.of("--pool ci", "--uses 0", "--uses 2 --name a1", "--uses 2 --attribute zone"))
                .allSatisfy(wrong -> assertThat(CommandRun.of(door, ("node token create " + wrong).split(" "))
                                .exitCode())
                        .isEqualTo(2));
        assertThat(door.bodies(route)).hasSize(1);
    }

    @Test
    void waitsUntilTheNodeIsDrained() {
        nodes(",\"deactivated\":true,\"drain_info\":{\"state\":\"DRAINED\"}");
        CommandRun run = CommandRun.of(door, "node", "drain", "one", "--wait", "1m");
        assertThat(run.out()).contains("Node one (m-S0) is drained.");
    }

    @Test
    void namesTheRunsForWhichADrainWaits() {
        String run =
                ",\"finishing\":[{\"name\":\"run 7 of job report\",\"text\":\"run 7 of job report has run for 3 min\"}]";
        door.on("GET /mesos/state", 200, "{\"slaves\":[" + node("m-S0", "one", "\"active\":true" + run) + "]}");
        assertThat(CommandRun.of(door, "node", "drain", "one", "--dry-run", "--deadline=20m")
                        .out())
                .contains(
                        "would wait: run 7 of job report has run for 3 min, and would be stopped after 20 min of the drain");
        assertThat(CommandRun.of(door, "node", "drain", "one", "--dry-run", "--json")
                        .out())
                .containsPattern("stops_in_seconds\" ?: ?3600");
        assertThat(CommandRun.of(door, "node", "drain", "one", "--dry-run", "--finish-limit=0")
                        .out())
                .doesNotContain("would wait");
        assertThat(door.bodies(CALLS)).isEmpty();

        nodes(",\"deactivated\":true,\"drain_info\":{\"state\":\"DRAINING\"}" + run);
        assertThat(CommandRun.of(door, "node", "drain", "one").out())
                .contains("\n  run 7 of job report has run for 3 min");
        assertThat(CommandRun.of(door, "node", "drain", "one", "--json").out()).contains("\"run 7 of job report\"");
        CommandRun late = CommandRun.of(door, "node", "drain", "one", "--wait", "--timeout=1s");
        assertThat(late.err()).contains("run 7 of job report has run for 3 min", "timed out after 1 s");
    }

    @Test
    void reportsRemainingTasksOfADrain() {
        nodes(",\"deactivated\":true,\"drain_info\":{\"state\":\"DRAINING\"},"
                + "\"drain_waits\":[\"task t1 of framework spark is running on for 40 s\"]");
        CommandRun run = CommandRun.of(door, "node", "drain", "one", "--wait", "1s");
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err())
                .contains(
                        "The drain continues. Remaining tasks:\n  task t1 of framework spark is running on for 40 s\n");
    }

    @Test
    void findsNodesByNameOrId() {
        assertThat(CommandRun.of(door, "node", "activate", "m-S1").out())
                .isEqualTo("Node two (m-S1) gets new tasks again.\n");
        assertThat(door.bodies(CALLS))
                .containsExactly("{\"type\":\"REACTIVATE_AGENT\",\"reactivate_agent\":"
                        + "{\"agent_id\":{\"value\":\"m-S1\"}}}");
        CommandRun two = CommandRun.of(door, "node", "activate", "two");
        assertThat(two.exitCode()).isEqualTo(1);
        assertThat(two.err()).contains("'two' matches several nodes: two (m-S1), two (n-S0); use the id");
        assertThat(CommandRun.of(door, "node", "activate", "none").err())
                .contains("there is no node 'none'; the nodes are one (m-S0)");
    }

    @Test
    void removesANodeWithTasksOnlyWithForce() {
        CommandRun used = CommandRun.of(door, "node", "remove", "--yes", "m-S1");
        assertThat(used.exitCode()).isEqualTo(1);
        assertThat(used.err()).contains("still has tasks with 1.5 CPUs").contains("slipway node drain m-S1");
        assertThat(door.bodies(CALLS)).isEmpty();
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "m-S1", "--force")
                        .out())
                .isEqualTo("Node m-S1 was removed.\n");
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "x-S9", "--force")
                        .exitCode())
                .isZero();
        assertThat(door.bodies(CALLS))
                .hasSize(2)
                .last()
                .isEqualTo("{\"type\":\"MARK_AGENT_GONE\",\"mark_agent_gone\":{\"agent_id\":{\"value\":\"x-S9\"}}}");
        door.on(CALLS, 404, "{}");
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "x-S9", "--force")
                        .err())
                .contains("there is no node with the id 'x-S9'");
    }

    @Test
    void revokesTheCertificateOfARemovedNode() {
        String revoked = "POST /system/v1/revoked-agents";
        door.on(revoked, 200, "{\"admitted\":true}");

        assertThat(CommandRun.of(door, "node", "remove", "--yes", "one").exitCode())
                .isZero();
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "n-S0").exitCode())
                .isZero();
        assertThat(door.bodies(revoked))
                .as("the agent of n-S0 registered again with the same certificate")
                .containsExactly("{\"name\":\"one\"}");
        door.on(CALLS, 404, "{}");
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "stolen", "--force")
                        .exitCode())
                .as("the node was already removed, but its certificate was not revoked")
                .isZero();
        assertThat(door.bodies(revoked)).last().isEqualTo("{\"name\":\"stolen\"}");
    }

    @Test
    void showsNodeStatesWithTheReason() {
        nodes(",\"not_offered\":\"the agent runs short of disk: 1 MiB left\"");
        assertThat(CommandRun.of(door, "node", "list").out())
                .contains("under pressure")
                .contains("one gets no new tasks: the agent runs short of disk: 1 MiB left");
        nodes(",\"deactivated\":true,\"drain_info\":{\"state\":\"DRAINING\"}");
        assertThat(CommandRun.of(door, "node", "list").out()).contains("draining");
        door.on("GET /slipway/v1/overview/nodes", 200, "{\"items\":[{\"id\":\"n-S0\",\"state\":\"disconnected\"}]}");
        assertThat(CommandRun.of(door, "node", "list").out())
                .as("the cluster's word comes first")
                .contains("disconnected");
    }

    @Test
    void reportsUsageErrors() {
        CommandRun time = CommandRun.of(door, "node", "drain", "one", "--deadline", "soon");
        assertThat(time.exitCode()).isEqualTo(2);
        assertThat(time.err()).contains("'soon' is not a duration; expected a number and s, m, h or d, such as 10m");
        CommandRun number = CommandRun.of(door, "node", "drain", "one", "--max-parallel", "0");
        assertThat(number.exitCode()).isEqualTo(2);
        assertThat(number.err()).contains("expected 1 or more");
    }

    @Test
    void aNodeWithOnlyBorrowersIsInUse() {
        nodes(",\"used_resources\":{\"cpus_revocable\":1.5,\"mem_revocable\":512},"
                + "\"lendable_resources\":{\"cpus\":3,\"mem\":2048}");
        assertThat(CommandRun.of(door, "node", "list").out())
                .contains("one has lent 1.5/3 CPUs and 512 MiB/2 GiB")
                .doesNotContain("two has lent");
        assertThat(CommandRun.of(door, "node", "remove", "--yes", "one").err())
                .contains("still has tasks with 1.5 CPUs");
    }
}
