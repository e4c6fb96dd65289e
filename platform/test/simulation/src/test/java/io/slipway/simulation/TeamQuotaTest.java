package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.marathonapi.QueueItem;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group enforces its role, which is limited to 0.2 CPUs, on agents that have much more. */
class TeamQuotaTest {
    private final CombinedCluster cluster = new CombinedCluster(1);

    TeamQuotaTest() {
        post("/v2/groups", "{'id':'/lab','enforceRole':true}");
        limit(0.2);
    }

    private void post(String path, String json) {
        assertThat(cluster.send("POST", path, json.replace('\'', '"')).status()).isEqualTo(201);
        cluster.world.pass(Duration.ofSeconds(5));
    }

    private void limit(double cpus) {
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(cpus)));
        assertThat(cluster.ask(leader -> leader.node().master().changeQuotas(Map.of("lab", quota), false)))
                .contains("");
        cluster.world.pass(Duration.ofSeconds(40));
    }

    private QueueItem waiting(String app) {
        return cluster.leader().orElseThrow().node().apps().queue().stream()
                .filter(item -> item.app().id().toString().equals(app))
                .findFirst()
                .orElseThrow();
    }

    private List<String> roles() {
        return cluster.processes().stream()
                .map(process -> process.task().info().role())
                .toList();
    }

    @Test
    void aJobCountsForTheRoleOfItsGroup() {
        for (String job : List.of("lab.j", "other.j")) {
            post("/v1/jobs", "{'id':'" + job + "','run':{'cmd':'work','cpus':1,'mem':32}}");
            post("/v1/jobs/" + job + "/runs", "{}");
        }

        assertThat(roles()).containsExactly("*");
        assertThat(cluster.send("GET", "/v1/jobs/lab.j/runs", "").text()).contains("the quota of lab allows 0.2 CPUs");
        limit(1);
        assertThat(roles()).containsExactlyInAnyOrder("*", "lab");
    }

    @Test
    void anAppIsToldWhetherTheQuotaOrTheAgentsAreTooSmall() {
        post("/v2/apps", "{'id':'/lab/a','cmd':'work','cpus':7}");

        assertThat(waiting("/lab/a").reasonsInWords())
                .noneMatch(reason -> reason.contains("CPUs free"))
                .first()
                .asString()
                .startsWith("the quota of lab allows 0.2 CPUs more, but a task needs 7");
        assertThat(waiting("/lab/a").waitReasons())
                .extracting(WaitReason::code)
                .containsOnly(WaitCode.QUOTA, WaitCode.OTHER_AGENTS);
        assertThat(waiting("/lab/a").summary().rejectSummaryLastOffers())
                .contains(new QueueItem.Rejects(QueueItem.RejectReason.InsufficientQuota, 4, 4));
        limit(30);
        assertThat(waiting("/lab/a").reasonsInWords().get(0)).contains("has 6 CPUs free");
    }

    @Test
    void noAgentIsHeldBackForAnAppThatWaitsForItsQuota() {
        post("/v2/apps", "{'id':'/busy','cmd':'work','cpus':5,'instances':4}");
        post("/v2/apps", "{'id':'/lab/a','cmd':'work','cpus':1}");
        post("/v2/apps", "{'id':'/picky','cmd':'work','cpus':0.1,'constraints':[['hostname','IS','none']]}");

        for (int second = 0; second < 90; second++) {
            assertThat(waiting("/picky").reasonsInWords())
                    .noneMatch(reason -> reason.contains("held back"))
                    .first()
                    .asString()
                    .contains("violates the constraint");
            cluster.world.pass(Duration.ofSeconds(1));
        }
    }
}
