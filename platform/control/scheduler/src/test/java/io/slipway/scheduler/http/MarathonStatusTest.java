package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.QueueItem;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Deployments, the queue, leadership, metrics and unsupported operations. */
class MarathonStatusTest extends MarathonApiCalls {
    @Test
    void showsAndCancelsDeployments() {
        DeploymentInfo deployment = deployment();
        scheduler.deployments.add(deployment);
        assertThat(get("/v2/deployments").text())
                .isEqualTo(
                        "[{\"id\":\"d-1\",\"version\":\"2026-01-01T00:00:00.000Z\",\"affectedApps\":[\"/a\"],"
                                + "\"affectedPods\":[],\"steps\":[{\"actions\":[{\"action\":\"ScaleApplication\","
                                + "\"app\":\"/a\"}]}],\"currentActions\":[{\"action\":\"ScaleApplication\",\"app\":\"/a\","
                                + "\"readinessCheckResults\":[]}],\"currentStep\":1,\"totalSteps\":1,"
                                + "\"reasonsInWords\":[\"/a waits for 1 of 2 instances\"],"
                                + "\"waitReasons\":[{\"code\":\"instances-starting\",\"message\":\"/a waits for 1 of 2 instances\"}]}]");
        HttpResponse.Full reverted = send("DELETE", "/v2/deployments/d-1", "");
        assertThat(reverted.status()).isEqualTo(200);
        assertThat(reverted.text()).contains("\"deploymentId\":\"reverting\"");
        scheduler.deployments.add(deployment);
        HttpResponse.Full cancelled = send("DELETE", "/v2/deployments/d-1?force=true", "");
        assertThat(cancelled.status()).isEqualTo(202);
        assertThat(cancelled.body()).isEmpty();
        assertThat(send("DELETE", "/v2/deployments/d-1", "").text())
                .isEqualTo("{\"message\":\"DeploymentPlan d-1 does not exist\"}");
    }

    @Test
    void marathonPythonGetsOnlyMarathonsFields() {
        scheduler.deployments.add(deployment());
        assertThat(deploymentsFor("User-Agent", "python-requests/2.31"))
                .contains("d-1")
                .doesNotContain("reasonsInWords");
        assertThat(deploymentsFor("User-Agent", "curl/8.5")).contains("reasonsInWords");
        assertThat(deploymentsFor("User-Agent", "python-requests/2.31", "X-Slipway-Fields", "all"))
                .contains("reasonsInWords");
    }

    private String deploymentsFor(String... fields) {
        return call(HttpRequest.get("/v2/deployments").withHeaders(Headers.of(fields)))
                .text();
    }

    private DeploymentInfo deployment() {
        DeploymentInfo.Action action =
                DeploymentInfo.Action.of(DeploymentInfo.ActionType.ScaleApplication, PathId.absolute("/a"), false);
        return new DeploymentInfo(
                "d-1",
                scheduler.now,
                Set.of(PathId.absolute("/a")),
                List.of(new DeploymentInfo.Step(List.of(action))),
                List.of(action),
                1,
                List.of(new WaitReason(WaitCode.INSTANCES_STARTING, "/a waits for 1 of 2 instances")));
    }

    @Test
    void showsTheQueueWithWaitReasons() {
        AppDefinition app =
                AppDefinition.of(PathId.absolute("/a")).cmd("sleep 1").build();
        QueueItem.OffersSummary summary = new QueueItem.OffersSummary(
                2,
                2,
                scheduler.now,
                null,
                List.of(new QueueItem.Rejects(QueueItem.RejectReason.InsufficientCpus, 1, 2)),
                List.of());
        scheduler.queue.add(new QueueItem(
                app,
                3,
                Duration.ofMillis(1500),
                false,
                scheduler.now,
                summary,
                List.of(new QueueItem.UnusedOffer(
                        "o-1",
                        "agent-1",
                        "host",
                        List.of(QueueItem.RejectReason.InsufficientCpus),
                        scheduler.now,
                        List.of(new QueueItem.Lack("cpus", "1", "0.5")))),
                List.of(new WaitReason(WaitCode.CPUS, "no agent has 1 cpu free; host has 0.5"))));
        JsonNode item =
                body(get("/v2/queue?embed=lastUnusedOffers")).get("queue").get(0);
        assertThat(item.get("delay")).hasToString("{\"timeLeftSeconds\":2,\"overdue\":false}");
        assertThat(item.get("processedOffersSummary").get("rejectSummaryLastOffers"))
                .hasToString("[{\"reason\":\"InsufficientCpus\",\"declined\":1,\"processed\":2}]");
        assertThat(item.get("lastUnusedOffers")
                        .get(0)
                        .get("offer")
                        .get("agentId")
                        .asText())
                .isEqualTo("agent-1");
        assertThat(item.get("lastUnusedOffers").get(0).get("lacks"))
                .hasToString("[{\"what\":\"cpus\",\"wanted\":\"1\",\"offered\":\"0.5\"}]");
        assertThat(item.get("reasonsInWords").get(0).asText()).isEqualTo("no agent has 1 cpu free; host has 0.5");
        assertThat(body(get("/v2/queue")).get("queue").get(0).has("lastUnusedOffers"))
                .isFalse();
        assertThat(send("DELETE", "/v2/queue/a/delay", "").status()).isEqualTo(204);
        assertThat(send("DELETE", "/v2/queue//b/delay", "").text())
                .isEqualTo("{\"message\":\"Application /b not found in tasks queue.\"}");
    }

    @Test
    void showsInfoAndLeader() {
        JsonNode info = body(get("/v2/info"));
        assertThat(info.get("name").asText()).isEqualTo("marathon");
        assertThat(info.get("frameworkId").asText()).isEqualTo("framework-1");
        assertThat(info.get("elected").asBoolean()).isTrue();
        assertThat(get("/v2/leader").text()).isEqualTo("{\"leader\":\"127.0.0.1:7070\"}");
        assertThat(get("/ping").text()).isEqualTo("pong");
        assertThat(call(HttpRequest.of("GET", "/ping", Headers.of("Accept", "application/json"), new byte[0]))
                        .text())
                .isEqualTo("\"pong\"");
        scheduler.leading = false;
        assertThat(get("/v2/leader").status()).isEqualTo(404);
        assertThat(get("/v2/leader").text()).isEqualTo("{\"message\":\"There is no leader\"}");
    }

    @Test
    void tellsOtherComponentsThatAnAppIsMissingOnlyWhileItLeads() {
        LoopbackTransport component = new LoopbackTransport(api.whileLeading());
        assertThat(component.send(HttpRequest.get("/v2/apps/db")).join().status())
                .isEqualTo(404);
        scheduler.leading = false;
        assertThat(component.send(HttpRequest.get("/v2/apps/db")).join().status())
                .isEqualTo(503);
    }

    @Test
    void showsMetricsInBothFormats() {
        metrics.count("scheduler.launches", 3);
        assertThat(body(get("/metrics"))
                        .get("counters")
                        .get("scheduler_launches_total")
                        .get("count")
                        .asInt())
                .isEqualTo(3);
        assertThat(get("/metrics/prometheus").text()).contains("scheduler_launches_total 3.0");
    }

    @Test
    void rejectsUnsupportedOperations() {
        assertThat(get("/v2/nothing").status()).isEqualTo(404);
        HttpResponse.Full wrong = send("POST", "/v2/deployments", "");
        assertThat(wrong.status()).isEqualTo(405);
        assertThat(wrong.headers().first("Allow")).contains("GET");
        assertThat(get("/v2/events").status()).isEqualTo(405);
    }

    @Test
    void answers503WithoutLeadershipAnd429WhenOverloaded() {
        scheduler.failWith = new NotLeadingException("the log is elsewhere");
        assertThat(put("/v2/apps/a", "{'instances':1}").status()).isEqualTo(503);
        scheduler.failWith = new RejectedExecutionException("full");
        HttpResponse.Full busy = put("/v2/apps/a", "{'instances':1}");
        assertThat(busy.status()).isEqualTo(429);
        assertThat(busy.headers().first("Retry-After")).contains("1");
        assertThat(busy.text()).contains("nothing was changed");
    }
}
