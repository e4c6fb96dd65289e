package io.slipway.scheduler.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The requests of Marathon-LB's marathon_lb.py and zdd.py, and the fields that they read. Like the original, the load
 * balancer here lists the apps only when an event tells it to.
 */
class MarathonLbTest {
    private static final List<String> EVENTS =
            List.of("api_post_event", "health_status_changed_event", "status_update_event");
    private static final Headers JSON = Headers.of("Accept", "application/json", "Content-Type", "application/json");
    private static final String HOST = "'portDefinitions':[{'port':%d}]";
    private static final String BRIDGE =
            "'container':{'type':'DOCKER','docker':{'image':'web','network':'BRIDGE','portMappings':[{'containerPort':80,'hostPort':0,'servicePort':%d}]}}";

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedMaster master = new ScriptedMaster(time.newLoop("master"));
    private final Set<String> eventTypes = new TreeSet<>();
    private HttpTransport api;
    private CompletableFuture<HttpResponse.Full> listed;

    @BeforeEach
    void start() {
        Metrics metrics = new Metrics();
        MemoryLog log = MemoryLog.single(new MemoryDisk());
        EventHub hub = new EventHub(time.newLoop("events"), metrics, "e");
        Scheduler scheduler = Scheduler.start(
                SchedulerConfig.of("127.0.0.1", () -> "http://127.0.0.1:7070"),
                new ComponentContext(time.newLoop("scheduler"), new Ids(new Random(7)), metrics),
                log,
                master,
                hub::publish);
        log.start();
        api = new LoopbackTransport(new MarathonApi(
                scheduler.api(),
                hub,
                new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
                metrics,
                time));
        time.settle();
        master.addAgent("cpus:4;mem:4096;disk:1000;ports:[31000-31099]");
        Headers headers =
                Headers.of("Accept", "text/event-stream", "Cache-Control", "no-cache", "Accept-Encoding", "gzip");
        api.stream(
                HttpRequest.of(
                        "GET",
                        "/v2/events?plan-format=light&event_type=" + String.join("&event_type=", EVENTS),
                        headers,
                        new byte[0]),
                new Events());
        time.settle();
    }

    private final class Events implements HttpTransport.StreamListener {
        @Override
        public void onHeaders(int status, Headers headers) {
            assertThat(status).isEqualTo(200);
        }

        @Override
        public void onBytes(byte[] piece) {
            new String(piece, UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("data: "))
                    .forEach(line -> {
                        String type = Json.parse(
                                        line.substring("data: ".length()).getBytes(UTF_8))
                                .required("eventType")
                                .asText();
                        eventTypes.add(type);
                        if (EVENTS.contains(type)) {
                            listed = api.send(HttpRequest.of("GET", "/v2/apps?embed=apps.tasks", JSON, new byte[0]));
                        }
                    });
        }

        @Override
        public void onEnd(String failure) {
            eventTypes.add("end");
        }
    }

    private JsonNode call(String method, String path, String body) {
        CompletableFuture<HttpResponse.Full> sent = api.send(
                HttpRequest.of(method, path, JSON, body.replace('\'', '"').getBytes(UTF_8)));
        time.settle();
        assertThat(sent).isCompleted();
        assertThat(sent.join().status())
                .as("%s %s: %s", method, path, sent.join().text())
                .isBetween(200, 201);
        return Json.parse(sent.join().body());
    }

    private void deploy(String colour, String ports, int instances) {
        call("POST", "/v2/apps", """
            {'id':'/web-%1$s','cmd':'serve','cpus':0.1,'mem':32,'instances':%2$d,%3$s,
             'healthChecks':[{'protocol':'MESOS_HTTP','path':'/up'}],
             'labels':{'HAPROXY_GROUP':'external','HAPROXY_APP_ID':'web','HAPROXY_0_PORT':'10000',
               'HAPROXY_DEPLOYMENT_GROUP':'web','HAPROXY_DEPLOYMENT_ALT_PORT':'10001','HAPROXY_DEPLOYMENT_COLOUR':'%1$s',
               'HAPROXY_DEPLOYMENT_NEW_INSTANCES':'0','HAPROXY_DEPLOYMENT_TARGET_INSTANCES':'2',
               'HAPROXY_DEPLOYMENT_STARTED_AT':'2026-01-01T00:00:00.123456'}}""".formatted(colour, instances, ports));
        time.advance(Duration.ofSeconds(5));
    }

    private void health(boolean healthy) {
        master.health(healthy);
        time.advance(Duration.ofSeconds(5));
    }

    private JsonNode seen(String app) {
        return Json.parse(listed.join().body())
                .required("apps")
                .valueStream()
                .filter(one -> one.required("id").asText().equals(app))
                .findFirst()
                .orElseThrow();
    }

    /** The tasks to which it sends requests with --health-check. */
    private List<String> backends(String app) {
        return seen(app)
                .required("tasks")
                .valueStream()
                .filter(task -> task.required("state").asText().equals("TASK_RUNNING"))
                .filter(task -> task.path("healthCheckResults")
                        .valueStream()
                        .anyMatch(result -> result.required("alive").asBoolean()))
                .map(task -> task.required("id").asText())
                .toList();
    }

    private static void assertJson(JsonNode actual, String expected) throws Exception {
        assertThat(Expectation.differences(expected.replace('\'', '"'), actual.toString(), new HashMap<>()))
                .as("%s", actual)
                .isEmpty();
    }

    @Test
    void findsAllFieldsThatItReadsAndHearsOfEveryChangeOfHealth() throws Exception {
        deploy("blue", HOST.formatted(10_000), 1);
        assertThat(backends("/web-blue")).isEmpty();
        health(true);
        assertJson(seen("/web-blue"), """
            {'instances':1,'networks':[{'mode':'host'}],'portDefinitions':[{'port':10000,'...':true}],
             'labels':{'HAPROXY_APP_ID':'web','HAPROXY_DEPLOYMENT_STARTED_AT':'2026-01-01T00:00:00.123456','...':true},
             'versionInfo':{'lastScalingAt':'@time','...':true},
             'healthChecks':[{'protocol':'MESOS_HTTP','path':'/up','portIndex':0,'timeoutSeconds':20,'intervalSeconds':60,
               'gracePeriodSeconds':300,'maxConsecutiveFailures':3,'...':true}],
             'tasks':[{'id':'@task','host':'host-of-agent-1','ports':['@number'],'state':'TASK_RUNNING',
               'healthCheckResults':[{'alive':true,'...':true}],'...':true}],'...':true}""");
        health(false);
        assertThat(backends("/web-blue")).isEmpty();

        deploy("green", BRIDGE.formatted(10_001), 0);
        assertJson(seen("/web-green"), """
            {'networks':[{'mode':'container/bridge'}],'tasks':[],
             'container':{'portMappings':[{'containerPort':80,'servicePort':10001,'...':true}],'...':true},'...':true}""");
        call("POST", "/v2/apps", "{'id':'/plain','cmd':'serve','instances':0}");
        time.advance(Duration.ofSeconds(1));
        assertJson(seen("/plain"), "{'labels':{},'tasks':[],'...':true}");
        assertThat(eventTypes)
                .containsAll(EVENTS)
                .isSubsetOf(
                        "event_stream_attached",
                        "api_post_event",
                        "health_status_changed_event",
                        "status_update_event");
    }

    @Test
    void zddReplacesBlueByGreenAndTasksLeaveTheBalancerBeforeTheyAreKilled() throws Exception {
        deploy("blue", HOST.formatted(10_000), 2);
        health(true);
        assertJson(
                call("GET", "/v2/apps", ""),
                "{'apps':[{'id':'/web-blue','instances':2,'labels':{'HAPROXY_DEPLOYMENT_COLOUR':'blue','...':true},'...':true}]}");
        deploy("green", HOST.formatted(10_001), 1);
        assertThat(call("GET", "/v2/apps/web-green", "").requiredAt("/app/deployments"))
                .hasSize(1);
        health(true);
        assertJson(
                call("GET", "/v2/apps/web-green", ""),
                "{'app':{'instances':1,'deployments':[],'tasks':[{'id':'@task','host':'@text','ports':['@number'],'...':true}],'...':true}}");

        List<String> blue = backends("/web-blue");
        call("POST", "/v2/tasks/delete?scale=true", "{'ids':['" + blue.get(0) + "']}");
        time.advance(Duration.ofMillis(500));
        assertThat(backends("/web-blue")).containsExactly(blue.get(1));
        assertThat(seen("/web-blue").required("tasks").findValuesAsText("state"))
                .as("it has time for a reload")
                .containsExactlyInAnyOrder("TASK_KILLING", "TASK_RUNNING");

        call("PUT", "/v2/apps/web-green", "{'instances':2}");
        time.advance(Duration.ofSeconds(4));
        assertJson(seen("/web-blue"), "{'instances':1,'tasks':[{'id':'" + blue.get(1) + "','...':true}],'...':true}");
        assertThat(seen("/web-green").requiredAt("/versionInfo/lastScalingAt").asText())
                .as("the app that was scaled last is the new one")
                .isGreaterThan(seen("/web-blue")
                        .requiredAt("/versionInfo/lastScalingAt")
                        .asText());
        health(true);
        assertThat(backends("/web-green")).hasSize(2);

        call("DELETE", "/v2/apps/web-blue", ""); // without force: the scaling must have ended within zdd's pause
        time.advance(Duration.ofMillis(500));
        assertJson(Json.parse(listed.join().body()), "{'apps':[{'id':'/web-green','...':true}]}");
        time.advance(Duration.ofSeconds(5));
        deploy("blue", HOST.formatted(10_000), 1);
        assertThat(seen("/web-blue").required("tasks")).hasSize(1);
    }
}
