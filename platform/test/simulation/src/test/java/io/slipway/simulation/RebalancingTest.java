package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.resources.Attributes;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebalancingTest {
    private static final String WEB = "/shop/web";

    private final TeamCluster team = new TeamCluster(1);

    private List<AppSpread> rebalance() {
        return team.cluster.spread("/", true).apps();
    }

    private List<AppSpread> report() {
        return team.cluster.spread("/", false).apps();
    }

    private void automatic() {
        assertThat(team.cluster.ask(leader -> leader.scheduler().rebalanceAutomatically(true)))
                .contains(true);
    }

    @Test
    void aLostSpreadIsReportedAndARequestRepairsItStartingFirst() {
        team.crowd(WEB, "'cpus':0.5,'instances':6,'upgradeStrategy':{'minimumHealthCapacity':0}");
        CombinedOutages outages = new CombinedOutages(team.cluster);
        for (int second = 0; second < 120; second++) {
            team.pass(1);
            outages.check();
        }
        assertThat(outages.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.id()).isEqualTo("spread-lost:/shop/web");
            assertThat(problem.cause()).contains("lost with node agent-0");
        });

        rebalance();

        assertThat(team.fewestDuring(WEB, 60)).isEqualTo(6);
        assertThat(team.counts(WEB)).containsExactlyInAnyOrder(2, 2, 1, 1);
        assertThat(team.scheduler().lostSpreads()).contains(List.of());
        assertThat(rebalance()).isEmpty();
    }

    @Test
    void theClusterRepairsItSlowlyAlsoAcrossAFailover() {
        automatic();
        team.crowd(WEB, "'cpus':0.5,'instances':2");
        team.pass(50);
        assertThat(team.counts(WEB)).containsExactly(2, 0, 0, 0);
        team.cluster.world.until("a move begins", () -> team.serving(WEB) == 3, Duration.ofMinutes(1));
        team.cluster.leader().orElseThrow().node().crash();

        assertThat(team.fewestDuring(WEB, 180)).isEqualTo(2);
        assertThat(team.counts(WEB)).containsExactlyInAnyOrder(1, 1, 0, 0);
    }

    @Test
    void instancesMoveToAFurtherZone() {
        team.put(WEB, "'cpus':0.5,'instances':4");
        team.cluster.world.addAgents(1, "cpus:2;mem:4096;ports:[31000-31999]", Attributes.parse("zone:b"));
        team.pass(5);
        rebalance();
        team.pass(40);

        assertThat(team.counts(WEB)).endsWith(2).containsExactlyInAnyOrder(2, 1, 1, 0, 0);
    }

    @Test
    void appsThatShareTheRestOfAQuotaTakeTurns() {
        team.drain(1, 2, 3);
        team.put("/shop/api", "'cpus':1,'instances':2,'disruptionPercent':0");
        team.crowd(WEB, "'cpus':1,'instances':2,'disruptionPercent':0");
        rebalance();

        assertThat(team.fewestDuring(WEB, 40)).isEqualTo(2);
        assertThat(report()).isEmpty();
    }

    @Test
    void atAFullQuotaOnlyARequestStopsAnInstanceFirstAndOnlyWithinTheBudget() {
        automatic();
        team.crowd(WEB, "'cpus':1.25,'instances':4");
        List<String> before = team.tasks();
        team.pass(120);
        assertThat(report().get(0).detail()).contains("never happens automatically");
        team.put(WEB, "'disruptionPercent':0");
        rebalance();
        team.pass(10);
        assertThat(team.tasks()).isEqualTo(before);
        assertThat(report().get(0).detail()).contains("disruptionPercent", "the quota of shop");

        team.put(WEB, "'disruptionPercent':null");
        rebalance();

        assertThat(team.fewestDuring(WEB, 60)).isEqualTo(3);
        assertThat(team.counts(WEB)).containsOnly(1);
    }

    @Test
    void aReplacementThatFailsCostsNothingAndEndsTheAttempt() {
        team.crowd(WEB, "'cpus':0.5,'instances':2");
        List<String> before = team.tasks();
        IntStream.of(1, 2, 3).forEach(agent -> team.failLaunches(agent, WEB));
        rebalance();
        team.pass(60);

        assertThat(team.tasks()).isEqualTo(before);
        assertThat(report().get(0).detail()).startsWith("the new instance failed on agent-");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'constraints':[['hostname','IS','agent-0']]",
                "'constraints':[['hostname','CLUSTER']]",
                "'preferences':[{'constraint':['hostname','IS','agent-0']}]",
                "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}"
            })
    void whatBelongsOnOneNodeStays(String rule) {
        team.crowd(WEB, "'cpus':0.5,'instances':2," + rule);
        List<String> before = team.tasks();
        rebalance();
        team.pass(30);

        assertThat(team.tasks()).hasSize(2).isEqualTo(before);
        assertThat(team.scheduler().lostSpreads()).contains(List.of());
    }
}
