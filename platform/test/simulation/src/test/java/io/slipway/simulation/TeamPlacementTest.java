package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.resources.Attributes;
import io.slipway.testing.RandomSeeds;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A quota decides how much runs, and never where. */
class TeamPlacementTest {
    private static final String WEB = "/shop/web";

    static LongStream seeds() {
        return RandomSeeds.fixed(1, 2, 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void placementEqualsTheForecast(long seed) {
        TeamCluster team = new TeamCluster(seed);
        Faults dice = team.cluster.world.faults();
        for (int number = 0; number < 6; number++) {
            PathId id = PathId.absolute("/shop/app-" + number);
            String preference =
                    dice.chance(0.3) ? "{'constraint':['hostname','IS','agent-" + dice.below(4) + "']}" : "";
            team.put(
                    id.toString(),
                    "'instances':0,'cpus':0." + (1 + dice.below(3)) + ",'preferences':[" + preference + "]");
            int count = 1 + dice.below(6);
            Room room = new Room(
                    team.cluster.ask(leader -> leader.node().master().fleet()).orElseThrow(), Strategy.SPREAD);
            Requirements wanted = Requirements.of(
                    team.scheduler().snapshot().root().runSpec(id).orElseThrow().withInstances(count), Set.of("*"));
            List<String> forecast =
                    room.place(new PendingInstance(wanted, 0, null), count, List.of(), room.nodes()).seats().stream()
                            .map(seat -> seat.node().hostname())
                            .toList();

            team.put(id.toString(), "'instances':" + count);

            assertThat(team.cluster.processes().stream()
                            .filter(one -> one.isOf(id))
                            .map(one -> one.agent().hostname()))
                    .containsExactlyInAnyOrderElementsOf(forecast);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void teamsThatDeployAtTheSameMomentAllSpread(long seed) {
        TeamCluster team = new TeamCluster(seed);
        team.cluster.world.addFramework("shop", 1);
        team.send(
                "PUT",
                "/v2/apps",
                Stream.of("/shop", "/bank", "")
                        .map(group -> "{'id':'" + group + "/web','cmd':'work','cpus':0.2,'instances':4}")
                        .toList()
                        .toString());
        team.pass(10);

        assertThat(List.of(WEB, "/bank/web", "/web"))
                .allSatisfy(app -> assertThat(team.counts(app)).containsOnly(1));
    }

    @Test
    void theQuotaIsChargedAtLaunchAndWhatIsFreedIsUsedAtOnce() {
        TeamCluster team = new TeamCluster(1);
        team.put("/shop/other", "'cpus':0.9");
        team.put(WEB, "'cpus':1,'instances':9");
        assertThat(team.counts(WEB)).containsOnly(1);

        team.put("/shop/other", "'instances':0");
        assertThat(team.counts(WEB)).containsExactlyInAnyOrder(2, 1, 1, 1);
    }

    @Test
    void aJobFollowsItsPreference() {
        TeamCluster team = new TeamCluster(1);
        for (int agent = 0; agent < 4; agent++) {
            team.send(
                    "POST",
                    "/v1/jobs",
                    "{'id':'shop.j%d','run':{'cmd':'work','cpus':0.1,'mem':32,'preferences':[{'constraint':['hostname','IS','agent-2']}]}}"
                            .formatted(agent));
            team.send("POST", "/v1/jobs/shop.j" + agent + "/runs", "{}");
            team.pass(5);
        }

        assertThat(team.agent(2).alive()).hasSize(4);
    }

    @Test
    void furtherInstancesSpreadOverZonesAndThenNodes() {
        TeamCluster team = new TeamCluster(1);
        team.cluster.world.addAgents(1, "cpus:2;mem:4096;ports:[31000-31999]", Attributes.parse("zone:b"));
        team.cluster.world.addAgents(1, "cpus:32;mem:4096;ports:[31000-31999]");
        team.pass(5);
        for (int count = 1; count <= 6; count++) {
            team.put(WEB, "'cpus':0.1,'instances':" + count);
        }

        assertThat(team.counts(WEB))
                .containsExactlyInAnyOrder(3, 1, 1, 1, 0, 0)
                .element(4)
                .isEqualTo(3);
    }

    @Test
    void aFailedLaunchIsTriedElsewhereAndOthersStillUseTheNode() {
        TeamCluster team = new TeamCluster(1);
        team.failLaunches(0, WEB);
        team.put(WEB, "'cpus':0.1,'instances':4");
        team.put("/shop/other", "'cpus':0.1,'instances':4");

        assertThat(team.counts(WEB)).startsWith(0).containsExactlyInAnyOrder(0, 1, 1, 2);
        assertThat(team.tasks()).allMatch(id -> id.endsWith(".1") || id.endsWith(".2"));
        assertThat(team.counts("/shop/other")).containsOnly(1);
    }
}
