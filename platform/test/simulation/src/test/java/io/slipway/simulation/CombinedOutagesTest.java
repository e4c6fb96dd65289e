package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.lending.Eviction;
import io.slipway.allocator.Quota;
import io.slipway.http.HttpRequest;
import io.slipway.http.LoopbackTransport;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.routing.EndpointsApi;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the list of problems says about apps that do not serve, with real masters and schedulers. */
class CombinedOutagesTest {
    private static final String DATABASE = "'id':'/shop/db','labels':{'HAPROXY_GROUP':'external'},"
            + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}";

    private final CombinedCluster cluster = new CombinedCluster(1);
    private final CombinedOutages outages = new CombinedOutages(cluster);
    private final List<Problem> ever = new ArrayList<>();

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.world.pass(Duration.ofSeconds(1));
            outages.check();
            ever.addAll(outages.problems());
        }
    }

    private void create(String fields) {
        assertThat(cluster.send("POST", "/v2/apps", ("{'cmd':'serve'," + fields + "}").replace('\'', '"'))
                        .status())
                .isEqualTo(201);
        pass(10);
    }

    private SimulatedAgent agentOfDatabase() {
        create(DATABASE);
        return cluster.processes().get(0).agent();
    }

    private void drain(SimulatedAgent agent) {
        assertThat(cluster.ask(leader -> leader.node()
                        .master()
                        .deactivate(
                                agent.id(),
                                now -> new Deactivation(
                                        new Deactivation.Drain(now, null, false, Duration.ofSeconds(5), 2), false))))
                .isPresent();
    }

    private Problem of(String app) {
        return outages.problems().stream()
                .filter(one -> one.id().equals("app-failing:" + app))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theAppOfALostNodeIsCriticalAndStaysKnownToLoadBalancers() {
        agentOfDatabase().losePower();
        pass(30);
        assertThat(of("/shop/db").isCritical()).isTrue();
        pass(90);
        try (EndpointsApi api =
                new EndpointsApi(cluster.leader().orElseThrow().scheduler().endpoints(), "p")) {
            assertThat(new LoopbackTransport(api)
                            .send(HttpRequest.get("/net/v1/endpoints"))
                            .join()
                            .text())
                    .contains("\"endpoints\":[]", "\"unreachable\":[{\"task\":\"shop_db.", "READY");
        }
    }

    @Test
    void aListThatOnlyFollowsTheSchedulerIsDetected() {
        outages.ignoreSilentNodes();
        agentOfDatabase().losePower();
        assertThatThrownBy(() -> pass(120)).hasMessageContaining("/shop/db has been down for 61 s");
    }

    @Test
    void aPatchWithALongRebootAndAFailoverIsNeverCritical() {
        SimulatedAgent agent = agentOfDatabase();
        drain(agent);
        pass(20);
        agent.losePower();
        cluster.leader().orElseThrow().node().stop();
        pass(150);
        assertThat(of("/shop/db").cause()).contains("the drain of " + agent.hostname());
        agent.start();
        pass(30);
        assertThat(cluster.ask(leader -> leader.node().master().reactivate(agent.id())))
                .isPresent();
        pass(60);
        assertThat(outages.problems()).isEmpty();
        assertThat(ever).noneMatch(Problem::isCritical);
    }

    @Test
    void aWaitingAppNamesWhatMustChange() {
        cluster.send("POST", "/v2/groups", "{\"id\":\"/shop\",\"enforceRole\":true}");
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(3)));
        assertThat(cluster.ask(leader -> leader.node().master().changeQuotas(Map.of("shop", quota), false)))
                .isPresent();
        drain(cluster.world.agents().get(1));
        create("'id':'/shop/large','cpus':4");
        create("'id':'/nowhere','constraints':[['pool','IS','small']]");
        create("'id':'/pinned','cpus':7,'mem':9000,'constraints':[['hostname','IS','agent-3']]");
        pass(20);
        assertThat(of("/shop/large").cause()).contains("quota").doesNotContain("agent-1");
        assertThat(of("/nowhere").cause()).contains("pool IS small").doesNotContain("agent-1");
        assertThat(of("/pinned").cause()).contains("agent-3").doesNotContain("constraint");
    }

    @Test
    void aBorrowerNamesTheLackOfItsOwnNodes() {
        SimulatedLending.Load idle = new SimulatedLending.Load() {
            @Override
            public SimulatedLending.Use wanted(TaskInfo task) {
                return new SimulatedLending.Use(0, 0);
            }

            @Override
            public void evicted(TaskInfo task, double cpuSeconds, Eviction.Cause cause) {}
        };
        cluster.world.agents().get(0).lend(idle, Duration.ofSeconds(5));
        create("'id':'/owner','cpus':5,'mem':3000,'constraints':[['hostname','IS','agent-0']]");
        create("'id':'/borrower','revocable':true,'constraints':[['hostname','IS','agent-3']]");
        pass(880);
        assertThat(ever).isEmpty();
        pass(60);
        assertThat(of("/borrower").isCritical()).isFalse();
        assertThat(of("/borrower").cause()).contains("cannot start: agent agent-3 has nothing to lend");
    }
}
