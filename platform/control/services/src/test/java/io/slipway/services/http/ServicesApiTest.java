package io.slipway.services.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.services.run.FakeService;
import io.slipway.services.run.NodeCalls;
import io.slipway.services.run.PlanEngine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServicesApiTest {
    private static final String PLANS = "/services/db/v1/plans";

    private final SimulatedTime time = new SimulatedTime();
    private final FakeService service = new FakeService(time, new Random(5), 3);
    private HttpTransport api;

    @BeforeEach
    void start() {
        MemoryLog log = MemoryLog.single(new MemoryDisk());
        SchedulerView scheduler = service;
        PlanEngine engine = new PlanEngine(
                new ComponentContext(time.newLoop("services"), new Ids(new Random(7)), new Metrics(), EventLog.NONE),
                log,
                scheduler,
                new NodeCalls(service::node),
                service.apps);
        log.start();
        api = new LoopbackTransport(new ServicesApi(engine, scheduler));
        service.label = "{\"pod\":\"db\",\"plans\":{\"clean\":{\"phases\":[{\"name\":\"nodes\",\"steps\":["
                + "{\"run\":\"cleanup\",\"on\":\"one\"}]}]}}}";
    }

    private HttpResponse.Full send(String method, String path, String body) {
        CompletableFuture<HttpResponse.Full> response =
                api.send(HttpRequest.of(method, path, Headers.NONE, body.getBytes(StandardCharsets.UTF_8)));
        time.until(response::isDone, Duration.ofMinutes(1));
        return response.join();
    }

    private JsonNode get(String path, int status) {
        HttpResponse.Full response = send("GET", path, "");
        assertThat(response.status()).as(path + " " + response.text()).isEqualTo(status);
        return Json.parse(response.body());
    }

    @Test
    void listsPlansAndPods() {
        assertThat(get(PLANS, 200)).hasToString("[\"deploy\",\"clean\",\"restart\",\"replace\",\"update\"]");
        assertThat(get("/services/db/v1/pod", 200)).hasToString("[\"db-0\",\"db-1\",\"db-2\"]");
        JsonNode pod = get("/services/db/v1/pod/db-1/status", 200);
        assertThat(pod.path("name").asText()).isEqualTo("db-1");
        assertThat(pod.path("tasks").path(0).path("status").asText()).isEqualTo("RUNNING");
        assertThat(get("/services/db/v1/endpoints/health", 200).path("address"))
                .hasToString("[\"10.0.0.0:9000\",\"10.0.0.1:9001\",\"10.0.0.2:9002\"]");
        assertThat(get(PLANS + "/deploy", 200).path("status").asText()).isEqualTo("COMPLETE");
    }

    @Test
    void healthIncludesTheWarningsOfTheService() {
        service.warnings = "{\"warnings\":[\"the volume of db-1 is nearly full\"]}";
        assertThat(get("/services/db/v1/health", 206))
                .hasToString("{\"value\":206,\"reasons\":[\"the volume of db-1 is nearly full\"]}");
    }

    @Test
    void showsAPlanAsTheSdkDoesAndWhyItWaits() {
        assertThat(get(PLANS + "/restart", 202).path("status").asText())
                .as("never started")
                .isEqualTo("WAITING");
        service.obstacles.put(0, "orders-3 has 2 of 3 replicas in sync");
        service.obstacles.put(1, "it is the active controller");
        service.obstacles.put(2, "still starting");
        assertThat(send("POST", PLANS + "/restart/start", "").text()).contains("\"message\":\"Received cmd: start\"");
        time.advance(Duration.ofSeconds(5));
        assertThat(get("/services/db/v1/health", 208).path("reasons").path(0).asText())
                .isEqualTo("db-0:[restart]: orders-3 has 2 of 3 replicas in sync");
        JsonNode plan = get(PLANS + "/restart", 202);
        assertThat(plan.path("status").asText()).isEqualTo("DELAYED");
        assertThat(plan.path("strategy").asText()).isEqualTo("serial");
        JsonNode step = plan.path("phases").path(0).path("steps").path(0);
        assertThat(step.path("name").asText()).isEqualTo("db-0:[restart]");
        assertThat(step.path("status").asText()).isEqualTo("DELAYED");
        assertThat(step.path("reason").asText()).isEqualTo("orders-3 has 2 of 3 replicas in sync");
        assertThat(step.path("blockedBy").path(0).path("what").asText())
                .isEqualTo(step.path("reason").asText());
        service.obstacles.clear();
        time.advance(Duration.ofMinutes(2));
        JsonNode ended = get(PLANS + "/restart", 200);
        assertThat(get("/services/db/v1/health", 200)).hasToString("{\"value\":200,\"reasons\":[]}");
        assertThat(ended.path("phases")
                        .path(0)
                        .path("steps")
                        .path(0)
                        .path("finishedAt")
                        .asText())
                .isNotEmpty();
    }

    @Test
    void showsWhichAgentsCannotRunAMissingNode() {
        service.missing = 1;
        String offers = "{\"missing\":1,\"reason\":\"10.0.0.9: mem 2048 wanted, best 1500\",\"blockedBy\":["
                + "{\"agent\":\"10.0.0.9\",\"what\":\"mem\",\"have\":\"1500\",\"want\":\"2048\"}]}";
        assertThat(get("/services/db/v1/debug/offers", 200)).hasToString(offers);
        assertThat(get("/services/db/v2/debug/offers", 200)).hasToString(offers);
        JsonNode missing =
                get(PLANS + "/deploy", 202).path("phases").path(0).path("steps").path(2);
        assertThat(missing.path("reason").asText()).isEqualTo("10.0.0.9: mem 2048 wanted, best 1500");
        assertThat(missing.path("blockedBy").path(0).path("have").asText()).isEqualTo("1500");
    }

    @Test
    void pausesANodeUnlessOthersNeedIt() {
        service.obstacles.put(1, "producers would stop: orders-3");
        HttpResponse.Full refused = send("POST", "/services/db/v1/pod/db-1/pause", "[]");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("db-1 must not stop now: producers would stop: orders-3");
        assertThat(service.paused).isEmpty();
        assertThat(send("POST", "/services/db/v1/pod/db-1/pause?force=true", "[\"node\"]")
                        .text())
                .isEqualTo("{\"pod\":\"db-1\",\"tasks\":[\"db-1-node\"]}");
        assertThat(get("/services/db/v1/pod/db-1/status", 200)
                        .path("tasks")
                        .path(0)
                        .path("status")
                        .asText())
                .isEqualTo("PAUSED");
        assertThat(get("/services/db/v1/health", 207)).hasToString("{\"value\":207,\"reasons\":[\"db-1 is paused\"]}");
        send("POST", PLANS + "/restart/start", "");
        time.advance(Duration.ofMinutes(5));
        assertThat(service.killed).isEmpty();
        assertThat(get(PLANS + "/restart", 202).toString())
                .contains("it is paused; 'slipway service db resume db-1' ends that")
                .contains("instance 1 is not healthy (PAUSED)");

        assertThat(send("POST", "/services/db/v1/pod/db-1/resume", "").status()).isEqualTo(200);
        assertThat(send("POST", "/services/db/v1/pod/db-1/resume", "").status()).isEqualTo(208);
        service.obstacles.clear();
        time.advance(Duration.ofMinutes(5));
        assertThat(service.killed).hasSize(3);
        assertThat(send("POST", "/services/db/v1/pod/db-7/pause", "").text()).isEqualTo("Element not found");
        assertThat(send("POST", "/services/db/v1/pod/db-1/pause", "[\"other\"]").status())
                .isEqualTo(404);
        assertThat(send("POST", "/services/db/v1/pod/db-1/pause", "{}").status())
                .isEqualTo(400);
    }

    @Test
    void showsWhatIsStored() {
        assertThat(get("/services/db/v1/state/frameworkId", 200)).hasToString("[\"f-1\"]");
        assertThat(get("/services/db/v1/state/properties", 200)).isEmpty();
        send("POST", PLANS + "/clean/start", "");
        assertThat(get("/services/db/v1/state/properties", 200)).hasToString("[\"plan-clean\"]");
        assertThat(get("/services/db/v1/state/properties/plan-clean", 200)
                        .path("phases")
                        .path(0)
                        .path("name")
                        .asText())
                .isEqualTo("nodes");
        assertThat(send("GET", "/services/db/v1/state/properties/plan-x", "").text())
                .isEqualTo("Element not found");
        assertThat(get("/services/db/v1/state/zone/tasks", 200))
                .hasToString("{\"db-0-node\":\"zone-0\",\"db-1-node\":\"zone-1\",\"db-2-node\":\"zone-2\"}");
        assertThat(send("GET", "/services/db/v1/state/zone/tasks/db-1-node", "").text())
                .isEqualTo("zone-1");
        assertThat(send("GET", "/services/db/v1/state/zone/db/10.0.0.2", "").text())
                .isEqualTo("zone-2");
        assertThat(send("GET", "/services/db/v1/state/zone/db/10.0.0.9", "").status())
                .isEqualTo(404);
    }

    @Test
    void showsPlansAndTasksInOneResponse() {
        service.obstacles.putAll(java.util.Map.of(0, "no", 1, "no", 2, "no"));
        send("POST", PLANS + "/restart/start", "");
        time.advance(Duration.ofSeconds(5));
        JsonNode all = get("/services/db/v1/debug/plans", 200);
        assertThat(all.path("schedulerState").asText()).isEqualTo("DEPLOYED");
        assertThat(all.path("activePlans")).hasToString("[\"restart\"]");
        assertThat(all.path("serviceTopology")).hasSize(5);
        assertThat(get("/services/db/v1/debug/plans?plan=restart&phase=restart&step=db-1:%5Brestart%5D", 200)
                        .path("plans"))
                .hasToString("[{\"name\":\"restart\",\"status\":\"DELAYED\",\"strategy\":\"serial\",\"phases\":["
                        + "{\"name\":\"restart\",\"status\":\"DELAYED\",\"strategy\":\"serial\",\"steps\":["
                        + "{\"name\":\"db-1:[restart]\",\"status\":\"DELAYED\",\"errors\":[]}]}],"
                        + "\"totalSteps\":1,\"completedSteps\":0}]");
        assertThat(get("/services/db/v1/debug/taskStatuses?plan=replace", 200))
                .hasToString("[{\"plan\":\"replace\",\"replace\":{\"db-0:[replace]\":[" + task(0)
                        + "],\"db-1:[replace]\":[" + task(1) + "],\"db-2:[replace]\":[" + task(2) + "]}}]");
        assertThat(get("/services/db/v1/debug/reservations", 200).path("10.0.0.1"))
                .hasToString("[\"db#data#1\"]");
        for (String wrong : new String[] {"phase=x", "plan=x", "plan=restart&phase=x", "plan=restart&step=x"}) {
            assertThat(get("/services/db/v1/debug/plans?" + wrong, 200).has("invalid-input"))
                    .as(wrong)
                    .isTrue();
        }
    }

    private static String task(int index) {
        return "{\"taskName\":\"db-" + index + "-node\",\"taskId\":\"db.instance-" + index
                + "._app.0\",\"latestTaskState\":\"TASK_RUNNING\"}";
    }

    @Test
    void answersAsOldClientsExpect() {
        assertThat(send("POST", PLANS + "/restart/interrupt", "").text()).isEqualTo("Element not found");
        send("POST", PLANS + "/restart/start", "");
        assertThat(send("POST", PLANS + "/restart/interrupt", "").status()).isEqualTo(200);
        assertThat(send("POST", PLANS + "/restart/interrupt", "").status()).isEqualTo(208);
        assertThat(send("POST", PLANS + "/restart/restart?step=x", "").status()).isEqualTo(400);
        assertThat(send("POST", PLANS + "/restart/restart?phase=x", "").text()).isEqualTo("Element not found");
        assertThat(send("POST", PLANS + "/nope/start", "").text()).isEqualTo("Element not found");
        assertThat(send("GET", PLANS + "/nope", "").text()).isEqualTo("Element not found");
        assertThat(send("POST", "/services/db/v1/pod/db-1/replace", "").status())
                .as("another plan is active")
                .isEqualTo(409);
        send("POST", PLANS + "/restart/stop", "");
        assertThat(send("POST", "/services/db/v1/pod/db-1/replace", "").text())
                .isEqualTo("{\"pod\":\"db-1\",\"tasks\":[\"db-1-node\"]}");
    }

    @Test
    void nodesFindTheirStepsWithTheValuesOfTheUser() {
        send("POST", PLANS + "/clean/start", "{\"keyspace\":\"shop\"}");
        time.until(() -> !service.operations.isEmpty(), Duration.ofMinutes(1));
        String id = service.operations.keySet().iterator().next();
        assertThat(get("/services/v1/steps/" + id, 200))
                .hasToString("{\"id\":\"" + id + "\",\"app\":\"/db\",\"instance\":0,\"operation\":\"cleanup\","
                        + "\"wanted\":true,\"parameters\":{\"keyspace\":\"shop\"}}");
        time.advance(Duration.ofMinutes(1));
        assertThat(get("/services/v1/steps/" + id, 200).path("wanted").asBoolean())
                .isFalse();
        assertThat(send("GET", "/services/v1/steps/unknown", "").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{\"a b\":\"x\"}", "{\"a\":{}}", "{", "7"})
    void refusesInvalidParameters(String body) {
        assertThat(send("POST", PLANS + "/restart/start", body).status()).isEqualTo(400);
        assertThat(get(PLANS + "/restart", 202).has("startedAt")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "{\"plans\":{\"x\":{}}}",
                "{\"replace-lost\":{\"after\":1}}",
                "{\"replace-lost\":{\"after-seconds\":\"1\"}}",
                "{\"plans\":{\"deploy\":{\"phases\":[]}}}",
                "{\"plans\":{\"x\":{\"phases\":[{\"name\":\"a\",\"steps\":[{\"restrat\":true}]}]}}}",
                "{\"plans\":{\"x\":{\"phases\":[{\"name\":\"a\",\"strategy\":\"fast\",\"steps\":[{\"restart\":true}]}]}}}"
            })
    void explainsAnInvalidLabel(String label) {
        service.label = label;
        HttpResponse.Full response = send("GET", PLANS, "");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.text()).contains("the label SLIPWAY_SERVICE_PLANS is invalid: ");
    }

    @Test
    void aPathCannotLeadToAnotherApp() {
        assertThat(send("POST", "/services/mine/../db/v1/plans/restart/start", "")
                        .status())
                .isEqualTo(404);
        assertThat(send("GET", "/services/nothere/v1/plans", "").text()).contains("there is no app /nothere");
    }

    @Test
    void commandsForThePlanDeploySteerTheUpdate() {
        assertThat(send("POST", PLANS + "/deploy/interrupt", "").text()).contains("only while an update restarts");
        service.deploy("d1", 1);
        time.until(() -> !service.killed.isEmpty(), Duration.ofMinutes(1));

        assertThat(send("POST", PLANS + "/deploy/interrupt", "").status()).isEqualTo(200);
        time.advance(Duration.ofMinutes(2));
        assertThat(service.killed).hasSize(1);
        assertThat(get(PLANS + "/deploy", 202).path("status").asText()).isEqualTo("WAITING");

        assertThat(send("POST", PLANS + "/deploy/continue", "").status()).isEqualTo(200);
        time.advance(Duration.ofMinutes(2));
        get(PLANS + "/deploy", 200);
    }

    @Test
    void thePlanRecoveryShowsMissingNodes() {
        get(PLANS + "/recovery", 200);
        service.missing = 1;
        assertThat(get(PLANS + "/recovery", 202).at("/phases/0/steps").findValuesAsText("name"))
                .containsExactly("db-2:[node]");
        assertThat(send("POST", PLANS + "/recovery/interrupt", "").status()).isEqualTo(409);
    }

    @Test
    void showsDefinitionsAndTasks() {
        assertThat(get("/services/db/v1/configurations/target", 200).path("id").asText())
                .isEqualTo("/db");
        assertThat(get("/services/db/v1/configurations/targetId", 200).isArray())
                .isTrue();
        assertThat(get("/services/db/v1/pod/db-1/info", 200).at("/0/info/host").asText())
                .isEqualTo("10.0.0.1");
    }

    private String gate(String question) {
        return get("/services/db/v1/hosts/10.0.0.1/" + question, 200).toString();
    }

    @Test
    void hostMayStopOnlyIfItsNodeAgreesAndAllOthersServe() {
        assertThat(gate("may-stop")).isEqualTo("{\"yes\":true,\"reasons\":[]}");
        service.obstacles.put(1, "orders-3 has 2 of 3 replicas in sync");
        assertThat(gate("may-stop")).contains("false", "db-1: orders-3 has 2 of 3 replicas in sync");
        service.obstacles.clear();
        service.singleReplicas.add(1);
        assertThat(gate("may-stop")).contains("too few replicas");
        assertThat(gate("may-stop?allow_unavailable=true")).contains("true");
        service.missing = 1;
        assertThat(gate("may-stop?allow_unavailable=true")).contains("db-2 is not healthy");
    }

    @Test
    void hostWaitsForAPlanAndIsInSyncAfterItsNode() {
        assertThat(gate("in-sync")).contains("true");
        assertThat(send("POST", "/services/db/v1/pod/db-1/restart", "").status())
                .isEqualTo(200);
        assertThat(gate("may-stop")).contains("the plan 'restart' is running");
        assertThat(Stream.generate(() -> gate("in-sync"))
                        .limit(5000)
                        .anyMatch(answer -> answer.contains("db-1: 2 partitions are not in sync")))
                .isTrue();
    }

    @Test
    void nodesThatShareAHostDoNotStopTogetherUnasked() {
        service.oneHost = true;
        assertThat(gate("may-stop")).contains("3 of its nodes share the host");
        assertThat(gate("may-stop?allow_unavailable=true")).contains("\"yes\":true");
    }

    private void assertRefused(String path, String body, String loss) {
        HttpResponse.Full response = send("POST", path, body);
        assertThat(response.status()).as(response.text()).isEqualTo(409);
        assertThat(response.text()).contains(loss, "delete_data=true", "\"code\":\"deletes-data\"");
    }

    @Test
    void replacesTheOnlyCopyOfDataOnlyIfTheLossIsAccepted() {
        service.onlyCopies.put(1, "orders-3 has no other replica");
        service.lost.put(1, time.now());
        assertThat(get("/services/db/v1/instances/0/copies", 200)).hasToString("{\"yes\":true,\"reasons\":[]}");
        assertThat(get("/services/db/v1/instances/1/copies", 200))
                .hasToString("{\"yes\":false,\"reasons\":[\"orders-3 has no other replica\"]}");

        assertRefused("/services/db/v1/pod/db-1/replace", "", "orders-3 has no other replica");
        assertRefused(PLANS + "/replace/start", "{\"pod\":\"db-1\",\"delete_data\":false}", "db-1 may have");
        time.advance(Duration.ofMinutes(5));
        assertThat(service.wiped).isEmpty();

        send("POST", PLANS + "/replace/start", "{\"pod\":\"db-1\",\"delete_data\":true}");
        time.advance(Duration.ofMinutes(5));
        assertThat(service.wiped).containsExactly("db.instance-1._app.0");
    }

    @Test
    void nodesThatCannotBeAskedCountAsNoCopy() {
        service.lost.put(0, time.now());
        service.lost.put(2, time.now());
        assertRefused("/services/db/v1/pod/db-1/replace", "", "no other node is healthy");
    }

    @Test
    void aReplacementThatHasWaitedLooksForCopiesAgain() {
        service.obstacles.put(1, "it is busy");
        assertThat(send("POST", "/services/db/v1/pod/db-1/replace", "").status())
                .isEqualTo(200);
        service.onlyCopies.put(1, "orders-3 has no other replica");
        time.advance(Duration.ofMinutes(1));
        service.obstacles.clear();
        time.advance(Duration.ofMinutes(5));
        assertThat(service.wiped).isEmpty();
        assertThat(get(PLANS + "/replace", 202).toString()).contains("only copy of data: orders-3");

        service.onlyCopies.clear();
        time.advance(Duration.ofMinutes(5));
        assertThat(service.wiped).hasSize(1);
    }

    @Test
    void settingsThatDeleteDataNeedConsent() {
        service.label = service.label.replace("clean\"", "configure\"");
        String start = PLANS + "/configure/start";
        service.deletions = "{\"deletes\":[\"7 records of the topic a\"]}";
        assertRefused(start, "{}", "these settings delete 7 records of the topic a");
        service.deletions = "the broker does not answer";
        assertRefused(start, "{}", "cannot find out what these settings delete: the broker does not answer");
        assertThat(service.operations).isEmpty();

        assertThat(send("POST", start, "{\"delete_data\":true}").status()).isEqualTo(200);
        time.advance(Duration.ofMinutes(1));
        service.deletions = "{\"deletes\":[]}";
        assertThat(send("POST", start, "{}").status()).isEqualTo(200);
    }
}
