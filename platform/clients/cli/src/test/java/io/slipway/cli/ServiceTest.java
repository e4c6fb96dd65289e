package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServiceTest {
    private static final String BASE = "/service/kafka/v1/";

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    private static String plan(String status, String step) {
        return "{\"phases\":[{\"id\":\"p1\",\"name\":\"nodes\",\"strategy\":\"serial\",\"status\":\"" + status
                + "\",\"steps\":[{\"id\":\"s0\",\"name\":\"kafka-0:[restart]\",\"status\":\"COMPLETE\",\"reason\":\"\","
                + "\"startedAt\":\"2026-01-01T00:00:00Z\",\"finishedAt\":\"2026-01-01T00:00:14Z\"},{\"id\":\"s1\","
                + "\"name\":\"kafka-1:[repair]\"," + step + "}]}],\"errors\":[\"disk is full\"],\"status\":\"" + status
                + "\",\"strategy\":\"serial\"}";
    }

    @Test
    void showsWhyEachStepWaits() {
        door.on(
                "GET " + BASE + "plans/restart",
                202,
                plan(
                        "IN_PROGRESS",
                        "\"status\":\"DELAYED\",\"reason\":\"orders-3 has 2 of 3 replicas in sync\","
                                + "\"progress\":{\"done\":2,\"total\":5,\"unit\":\"tables\"}"));
        assertThat(CommandRun.of(door, "service", "kafka", "plan", "show", "restart")
                        .out())
                .isEqualTo("""
                    restart (serial) IN_PROGRESS
                    └─ nodes (serial) IN_PROGRESS
                       ├─ kafka-0:[restart]  COMPLETE, took 14 s
                       └─ kafka-1:[repair]   DELAYED, 2 of 5 tables: orders-3 has 2 of 3 replicas in sync
                    """);
    }

    @Test
    void waitsUntilThePlanIsComplete() {
        ArrayDeque<HttpResponse> responses = new ArrayDeque<>(List.of(
                HttpResponse.json(202, plan("IN_PROGRESS", "\"status\":\"STARTING\"")),
                HttpResponse.json(200, plan("COMPLETE", "\"status\":\"COMPLETE\""))));
        door.on("GET " + BASE + "plans/restart", http -> responses.size() > 1 ? responses.remove() : responses.peek());
        door.on("POST " + BASE + "plans/restart/start", 200, "{\"message\":\"Received cmd: start\"}");
        CommandRun run = CommandRun.of(door, "service", "kafka", "restart", "kafka-1", "--allow-unavailable", "--wait");
        assertThat(run.err()).contains("restart: 1 of 2 steps complete");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).startsWith("restart (serial) COMPLETE");
        assertThat(door.bodies("POST " + BASE + "plans/restart/start"))
                .containsExactly("{\"pod\":\"kafka-1\",\"allow_unavailable\":\"true\"}");
    }

    @Test
    void anUpdateShowsWhatItsPlanWaitsFor() {
        door.on("PUT /v2/apps/kafka", 200, "{\"version\":\"v2\",\"deploymentId\":\"d1\"}");
        door.on("GET /v2/deployments/d1", 200, "{\"id\":\"d1\",\"currentStep\":1,\"totalSteps\":1}");
        door.on("GET /v2/deployments", 200, "[{\"id\":\"d1\",\"currentStep\":1,\"totalSteps\":1}]");
        String app = "{\"id\":\"/kafka\",\"instances\":2,\"tasksRunning\":2,\"deployments\":[{\"id\":\"d1\"}],"
                + "\"labels\":{\"SLIPWAY_SERVICE_PLANS\":\"{}\"}}";
        door.on("GET /v2/apps/kafka", 200, "{\"app\":" + app + "}");
        door.on(
                "GET " + BASE + "plans/update",
                202,
                plan("DELAYED", "\"status\":\"DELAYED\",\"reason\":\"orders-3 has 2 of 3 replicas in sync\""));
        CommandRun run = CommandRun.of(door, "app", "update", "kafka", "mem=64", "--wait", "--timeout", "1s");
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.err())
                .contains(
                        "2 of 2 instances running, deploying (kafka-1:[repair]: orders-3 has 2 of 3 replicas in sync)")
                .contains("  kafka-1:[repair]: orders-3 has 2 of 3 replicas in sync\n");
    }

    @Test
    void anUpdateAlsoWaitsForTheLastStepsOfItsPlan() {
        door.on("PUT /v2/apps/kafka", 200, "{\"version\":\"v2\",\"deploymentId\":\"d1\"}");
        door.on("GET /v2/deployments", 200, "[]");
        String app = "{\"id\":\"/kafka\",\"instances\":2,\"tasksRunning\":2,\"tasksHealthy\":2,"
                + "\"labels\":{\"SLIPWAY_SERVICE_PLANS\":\"{}\"}}";
        door.on("GET /v2/apps/kafka", 200, "{\"app\":" + app + "}");
        door.on("GET " + BASE + "plans/update", 202, plan("IN_PROGRESS", "\"status\":\"STARTED\""));
        CommandRun run = CommandRun.of(door, "app", "update", "kafka", "mem=64", "--wait", "--timeout", "1s");
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.err())
                .contains("its plan 'update' completes the last steps", "slipway service /kafka plan show update");

        door.on("GET " + BASE + "plans/update", 200, plan("COMPLETE", "\"status\":\"COMPLETE\""));
        run = CommandRun.of(door, "app", "update", "kafka", "mem=64", "--wait", "--timeout", "1s");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }

    @Test
    void deletesDataOnlyWithConsent() {
        String start = "POST " + BASE + "plans/replace/start";
        door.on("GET " + BASE + "plans/replace", 202, plan("IN_PROGRESS", "\"status\":\"STARTING\""));
        door.on(start, 200, "{\"message\":\"Received cmd: start\"}");
        CommandRun unasked = CommandRun.of(door, "service", "kafka", "replace", "kafka-1");
        assertThat(unasked.exitCode()).isEqualTo(2);
        assertThat(unasked.err()).contains("nothing was deleted", "--yes");
        assertThat(door.bodies(start)).isEmpty();
        assertThat(CommandRun.of(door, "service", "kafka", "replace", "kafka-1", "--yes")
                        .exitCode())
                .isZero();
        assertThat(door.bodies(start)).containsExactly("{\"pod\":\"kafka-1\"}");
    }

    @Test
    void endsWaitingWhenTheOperatorIsNeeded() {
        door.on("GET " + BASE + "plans/upgrade", 202, plan("WAITING", "\"status\":\"WAITING\""));
        CommandRun paused = CommandRun.of(door, "service", "kafka", "plan", "show", "upgrade", "--wait");
        assertThat(paused.exitCode()).isEqualTo(1);
        assertThat(paused.err()).contains("'slipway service kafka plan resume upgrade'");
        door.on("GET " + BASE + "plans/upgrade", 417, plan("ERROR", "\"status\":\"ERROR\""));
        assertThat(CommandRun.of(door, "service", "kafka", "plan", "show", "upgrade", "--wait")
                        .err())
                .contains("has failed: disk is full", "plan retry upgrade");
    }

    @Test
    void repeatsTheStepThatHasFailed() {
        door.on("GET " + BASE + "plans/restart", 417, plan("ERROR", "\"status\":\"ERROR\""));
        door.on("POST " + BASE + "plans/restart/restart", 200, "{}");
        assertThat(CommandRun.of(door, "service", "kafka", "plan", "retry", "restart")
                        .exitCode())
                .isZero();
        assertThat(door.asked.get(1).query().first("phase")).hasValue("p1");
        assertThat(door.asked.get(1).query().first("step")).hasValue("s1");
        assertThat(CommandRun.of(door, "service", "kafka", "plan", "skip", "restart", "--step", "kafka-9:[x]")
                        .err())
                .contains("the plan has no step 'kafka-9:[x]'");
    }

    @Test
    void listsNodesAndAddresses() {
        door.on(
                "GET " + BASE + "pod/status",
                200,
                "{\"service\":\"kafka\",\"pods\":[{\"name\":\"kafka\",\"instances\":[{\"name\":\"kafka-0\",\"tasks\":[{"
                        + "\"id\":\"t0\",\"name\":\"kafka-0-node\",\"status\":\"RUNNING\",\"healthy\":false,"
                        + "\"host\":\"10.0.0.4\",\"ports\":{\"broker\":31001}}]}]}]}");
        assertThat(CommandRun.of(door, "service", "kafka", "pods").out()).isEqualTo("""
            NODE     STATUS   HEALTHY  HOST
            kafka-0  RUNNING  no       10.0.0.4
            """);
        door.on("GET " + BASE + "show/warnings", 200, "{\"warnings\":[\"the volume of kafka-0 is nearly full\"]}");
        assertThat(CommandRun.of(door, "service", "kafka", "pods").err())
                .isEqualTo("Warning: the volume of kafka-0 is nearly full.\n");
        assertThat(CommandRun.of(door, "service", "kafka", "tasks").out()).contains("broker 10.0.0.4:31001");
        door.on("GET " + BASE + "endpoints/broker", 200, "{\"address\":[\"10.0.0.4:31001\",\"10.0.0.5:31002\"]}");
        assertThat(CommandRun.of(door, "service", "kafka", "endpoints", "broker")
                        .out())
                .isEqualTo("10.0.0.4:31001,10.0.0.5:31002\n");
    }

    @Test
    void pausesANodeAndShowsWhatAServiceWaitsFor() {
        door.on("POST " + BASE + "pod/kafka-1/pause", 200, "{\"pod\":\"kafka-1\",\"tasks\":[\"kafka-1-node\"]}");
        door.on("POST " + BASE + "pod/kafka-1/resume", 200, "{}");
        door.on("POST " + BASE + "pod/kafka-9/resume", http -> HttpResponse.text(404, "Element not found"));
        assertThat(CommandRun.of(door, "service", "kafka", "pause", "kafka-1", "--force")
                        .out())
                .startsWith("kafka-1 is being paused");
        assertThat(CommandRun.of(door, "service", "kafka", "resume", "kafka-1").out())
                .isEqualTo("kafka-1 starts again.\n");
        assertThat(CommandRun.of(door, "service", "kafka", "resume", "kafka-9").err())
                .contains("kafka has no node 'kafka-9'");
        door.on(
                "GET " + BASE + "pod/status",
                200,
                "{\"pods\":[{\"instances\":[{\"name\":\"kafka-1\",\"tasks\":[{\"status\":\"UNREACHABLE\","
                        + "\"healthy\":false,\"host\":\"h1\",\"reason\":\"its agent is lost\"}]}]}]}");
        assertThat(CommandRun.of(door, "service", "kafka", "pods").err()).contains("kafka-1: its agent is lost.");
        door.on("GET " + BASE + "health", 500, "{\"value\":500,\"reasons\":[\"kafka-2 has no task\"]}");
        door.on(
                "GET " + BASE + "debug/offers",
                200,
                "{\"missing\":1,\"blockedBy\":[{\"agent\":\"h1\",\"what\":\"mem\",\"have\":\"1500\",\"want\":\"2048\"}]}");
        assertThat(CommandRun.of(door, "service", "kafka", "debug").out()).isEqualTo("""
            kafka: needs attention.
              kafka-2 has no task

            AGENT  LACKS  WANTED  HAS
            h1     mem    2048    1500
            """);
    }

    private static final String SECRET = "/secrets/v1/secret/default/kafka/users/alice";

    private void users(String result) {
        door.on(
                "GET " + BASE + "show/users",
                200,
                "{\"users\":[{\"name\":\"admin\",\"authorization\":{\"superUser\":"
                        + "true}},{\"name\":\"bob\",\"authorization\":{\"read\":[\"orders\"],\"groups\":[\"bob*\"]},"
                        + "\"quotas\":{\"producerByteRate\":1000}}]}");
        door.on("POST " + BASE + "plans/user-set/start", 200, "{}");
        door.on("GET " + BASE + "plans/user-set", 200, result);
        door.on("PUT " + SECRET, 201, "{}");
        door.on("DELETE " + SECRET, 204, "");
    }

    @Test
    void createsAUserWithAPasswordThatOnlyTheSecretStoreSees() {
        users(plan("COMPLETE", "\"status\":\"COMPLETE\",\"reason\":\"created the user alice\""));
        CommandRun run = CommandRun.of(door, "service", "kafka", "user", "create", "alice", "--read", "orders,logs-*");
        assertThat(run.exitCode()).as(run.err()).isZero();
        String password = door.bodies("PUT " + SECRET).get(0).replaceAll(".*:\"(.*)\".*", "$1");
        assertThat(password).hasSize(40);
        assertThat(door.bodies("POST " + BASE + "plans/user-set/start"))
                .containsExactly("{\"access\":\"true\",\"read\":\"orders,logs-*\",\"write\":\"\",\"groups\":\"alice*\","
                        + "\"producer_rate\":\"0\",\"consumer_rate\":\"0\",\"secret\":\"kafka/users/alice\","
                        + "\"user\":\"alice\"}");
        assertThat(run.out() + run.err()).contains("kafka/users/alice").doesNotContain(password);
    }

    @Test
    void aUserThatCannotBeCreatedLeavesNoSecret() {
        users(plan("ERROR", "\"status\":\"ERROR\""));
        CommandRun run = CommandRun.of(door, "service", "kafka", "user", "create", "alice", "--read", "a*b");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(door.bodies("DELETE " + SECRET)).hasSize(1);
        assertThat(CommandRun.of(door, "service", "kafka", "user", "create", "bob")
                        .err())
                .contains("the user 'bob' exists");
        assertThat(CommandRun.of(door, "service", "kafka", "user", "create", "b/b")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void resetsNoGroupThatIsActiveOrWithoutConsent() {
        Function<String, CommandRun> reset =
                words -> CommandRun.of(door, ("service kafka group reset bill --to " + words).split(" "));
        door.on(
                "GET " + BASE + "show/group-reset",
                http -> HttpResponse.json(
                        200,
                        "{\"partitions\":[{\"newOffset\":77}],\"members\":"
                                + (http.query().first("to").orElseThrow().equals("latest") ? 2 : 0) + "}"));
        assertThat(reset.apply("latest --yes").err()).contains("is active, with 2 members");
        assertThat(reset.apply("latest --dry-run").out()).contains("77");
        assertThat(reset.apply("-5").err()).contains("nothing was reset");
        assertThat(reset.apply("yesterday").err()).contains("expected earliest");
        assertThat(door.asked).noneMatch(request -> request.path().contains("/plans/"));
    }

    @Test
    void changesOfAnUnknownUserOrTopicStartNoPlan() {
        users("{}");
        door.on("GET " + BASE + "show/topic", 400, "{\"message\":\"there is no topic 'none'\"}");
        for (String command : List.of("password", "update", "delete")) {
            CommandRun run = CommandRun.of(door, "service", "kafka", "user", command, "eve");
            assertThat(run.exitCode()).as(command).isEqualTo(1);
            assertThat(run.err()).contains("there is no user 'eve'");
        }
        for (List<String> change : List.of(
                List.of("partitions", "none", "3"),
                List.of("replicas", "none", "3"),
                List.of("configure", "none", "retention.ms="),
                List.of("delete", "none", "--yes"))) {
            List<String> command = new ArrayList<>(List.of("service", "kafka", "topic"));
            command.addAll(change);
            CommandRun run = CommandRun.of(door, command.toArray(String[]::new));
            assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
            assertThat(run.err()).contains("there is no topic 'none'");
        }
        assertThat(door.asked).noneMatch(request -> request.path().contains("/plans/"));
    }

    @Test
    void listsUsersAndPrintsTheSettingsOfAClient() throws Exception {
        users("{}");
        assertThat(CommandRun.of(door, "service", "kafka", "user", "list").out())
                .isEqualTo("""
                    USER   READS       WRITES      GROUPS  LIMITS
                    admin  everything  everything  all
                    bob    orders                  bob*    writes 1000 bytes/s
                    """);
        door.on("GET " + BASE + "endpoints/broker", 200, "{\"address\":[\"10.0.0.4:31001\"]}");
        door.on(
                "GET " + BASE + "show/client",
                200,
                "{\"protocol\":\"SASL_SSL\",\"authorities\":\"-----BEGIN\\nabc\\n-----END\\n\"}");
        door.on("GET " + SECRET, 200, "{\"value\":\"a\\\"b\\\\c=\u00e9\"}");
        Properties client = new Properties();
        client.load(new StringReader(CommandRun.of(door, "service", "kafka", "user", "config", "alice")
                .out()));
        assertThat(client)
                .containsEntry("bootstrap.servers", "10.0.0.4:31001")
                .containsEntry("ssl.truststore.certificates", "-----BEGIN\nabc\n-----END")
                .containsEntry(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"alice\""
                                + " password=\"a\\\"b\\\\c=\u00e9\";");
    }

    @Test
    void showsTheControllersOfKafka() {
        String show = "GET " + BASE + "show/controllers";
        String members = "\"controllers\":[{\"id\":0,\"role\":\"leader\",\"recordsBehind\":0,\"lagMs\":0,"
                + "\"address\":\"10.0.0.4:31001\"},{\"id\":1,\"role\":\"observer\",\"recordsBehind\":70,"
                + "\"lagMs\":9000,\"address\":\"\"}]}";
        door.on(show, 200, "{\"quorum\":\"dynamic\"," + members);
        assertThat(CommandRun.of(door, "service", "kafka", "controllers").out()).isEqualTo("""
            NODE  ROLE      ADDRESS         RECORDS BEHIND  UP TO DATE
            0     leader    10.0.0.4:31001  0               yes
            1     observer                  70              no
            """);
        door.on(show, 200, "{\"quorum\":\"static\"," + members);
        assertThat(CommandRun.of(door, "service", "kafka", "controllers").out())
                .contains("'slipway service kafka plan start migrate-quorum' makes it dynamic");
        door.on(show, http -> HttpResponse.text(404, "Element not found"));
        assertThat(CommandRun.of(door, "service", "kafka", "controllers").err()).contains("it is not Kafka");
    }

    @Test
    void explainsWhatDoesNotExist() {
        door.on("GET " + BASE + "plans/nope", http -> HttpResponse.text(404, "Element not found"));
        assertThat(CommandRun.of(door, "service", "kafka", "plan", "show", "nope")
                        .err())
                .contains("kafka has no plan 'nope'");
        assertThat(CommandRun.of(door, "service", "other", "pods").err()).contains("there is no service 'other'");
        assertThat(CommandRun.of(door, "service", "kafka").exitCode()).isEqualTo(2);
    }

    @Test
    void aNewPasswordNamesTheRestartOfItsClients() {
        users(plan("COMPLETE", "\"status\":\"COMPLETE\",\"reason\":\"changed the user bob\""));
        door.on("GET " + SECRET.replace("alice", "bob"), 404, "{}")
                .on("PUT " + SECRET.replace("alice", "bob"), 201, "{}");

        assertThat(CommandRun.of(door, "service", "kafka", "user", "password", "bob")
                        .err())
                .contains("new connections of bob fail", "slipway secret restart kafka/users/bob");
        assertThat(CommandRun.of(door, "service", "kafka", "user", "password", "bob", "--secret", "kafka/new")
                        .err())
                .contains("slipway secret restart kafka/new");
    }
}
