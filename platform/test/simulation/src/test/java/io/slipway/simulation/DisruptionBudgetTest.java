package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains and preemption keep to the budget, and stop nothing before its replacement is known to fit. */
class DisruptionBudgetTest {
    private static final String WEB = "/shop/web";

    private final TeamCluster team = new TeamCluster(1);

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDrainWaitsForRoomAlsoAcrossAFailover(int minimumHealthCapacity) {
        team.crowd(
                WEB,
                "'cpus':1,'instances':2,'upgradeStrategy':{'minimumHealthCapacity':" + minimumHealthCapacity + "}");
        team.put("/full", "'cpus':6,'instances':3");
        team.drain(0);
        assertThat(team.fewestDuring(WEB, 90)).isEqualTo(2);
        team.cluster.leader().orElseThrow().node().crash();
        assertThat(team.fewestDuring(WEB, 120)).isEqualTo(2);

        team.send("DELETE", "/v2/apps/full", "");

        assertThat(team.fewestDuring(WEB, 20)).isEqualTo(2);
        assertThat(team.agent(0).alive()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"null, 3, 0", "50, 2, 0", "0, 4, 4"})
    void atAFullQuotaADrainStopsWhatTheBudgetAllows(String percent, int fewest, int left) {
        team.crowd(WEB, "'cpus':1.25,'instances':4,'disruptionPercent':" + percent);
        team.drain(0);

        assertThat(team.fewestDuring(WEB, 90)).isEqualTo(fewest);
        assertThat(team.serving(WEB)).isEqualTo(4);
        assertThat(team.counts(WEB)).startsWith(left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "100"})
    void theQuotaThatADrainFreesGoesToTheReplacement(String percent) {
        team.crowd(WEB, "'cpus':2.5,'instances':2,'disruptionPercent':" + percent);
        team.put("/shop/earlier", "'cpus':2");
        team.drain(0);
        team.pass(40);

        assertThat(team.counts(WEB)).startsWith(0).containsExactlyInAnyOrder(0, 0, 1, 1);
    }

    @Test
    void aDrainEndsWhileAScalingWaitsForTheQuota() {
        team.put(WEB, "'cpus':1.25,'instances':6");
        team.drain(0);
        team.pass(40);

        assertThat(team.counts(WEB)).startsWith(0).containsExactlyInAnyOrder(0, 1, 1, 2);
    }

    @Test
    void aPolicyBoundsWhatAnAppProtects() {
        team.put("/low", "'cpus':6,'instances':4,'priority':0,'disruptionPercent':25");
        team.put("/high", "'cpus':6,'instances':4,'priority':1000");
        team.pass(30);
        assertThat(team.serving("/high")).isOne();

        team.scheduler().boundBudgetsWith(app -> 25);

        assertThat(team.fewestDuring("/low", 30)).isOne();
        assertThat(team.serving("/high")).isEqualTo(3);
    }

    @Test
    void victimsForAQuotaMayBeOnSeveralNodes() {
        team.put("/bank/low", "'cpus':1,'instances':4,'priority':1,'disruptionPercent':100");
        team.put("/shop/low", "'cpus':1.25,'instances':4,'priority':5,'disruptionPercent':100");
        team.put(WEB, "'cpus':2,'priority':100");
        team.pass(20);

        assertThat(Stream.of(WEB, "/shop/low", "/bank/low").map(team::serving)).containsExactly(1, 2, 4);
    }

    @ParameterizedTest
    @CsvSource({"null, 1", "1, 0"})
    void anAppOnEveryNodeStopsOnlyWhereVictimsAreFound(String priority, int old) {
        team.put("/logs", "'cpus':0.1,'everyNode':true,'priority':900");
        team.put("/full", "'cpus':5.9,'disruptionPercent':100,'priority':" + priority);
        team.put("/logs", "'cpus':0.3");
        team.pass(60);

        assertThat(team.counts("/logs")).containsOnly(1);
        assertThat(team.tasks())
                .filteredOn(id -> id.startsWith("logs") && id.endsWith(".1"))
                .hasSize(old);
        assertThat(team.scheduler().snapshot().deployments()).isEmpty();
    }

    @Test
    void aFullQuotaDoesNotCostTheOnlyInstance() {
        team.crowd(WEB, "'cpus':5");
        team.drain(0);
        assertThat(team.fewestDuring(WEB, 90)).isOne();

        team.limit("shop", 10);

        assertThat(team.fewestDuring(WEB, 10)).isOne();
        assertThat(team.agent(0).alive()).isEmpty();
    }
}
