package io.slipway.simulation.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Examples whose results are known without the program. */
class FairSharesTest {
    private static final Resources CLUSTER = Resources.parse("cpus:9;mem:18");
    private static final Demand A = demand("a", "cpus:1;mem:4", 0, 99);
    private static final Demand B = demand("b", "cpus:3;mem:1", 0, 99);

    private static Demand demand(String role, String task, int kept, int wanted) {
        return new Demand(role, role, Resources.parse(task), kept, wanted);
    }

    private static Quota quota(int guaranteed, int limit) {
        return new Quota(
                guaranteed == 0 ? Map.of() : Map.of("cpus", new Value.Scalar(guaranteed * 1000L)),
                limit == 0 ? Map.of() : Map.of("cpus", new Value.Scalar(limit * 1000L)));
    }

    @Test
    void solvesTheExampleOfThePaper() {
        assertThat(FairShares.of(List.of(CLUSTER), Map.of(), Map.of(), List.of(A, B)))
                .isEqualTo(Map.of("a", 3, "b", 2));
    }

    @Test
    void givesTwiceTheShareForTwiceTheWeight() {
        Resources cluster = Resources.parse("cpus:9;mem:9000");
        List<Demand> equal = List.of(demand("a", "cpus:1;mem:1", 0, 99), demand("b", "cpus:1;mem:1", 0, 99));
        assertThat(FairShares.of(List.of(cluster), Map.of("a", 2.0), Map.of(), equal))
                .isEqualTo(Map.of("a", 6, "b", 3));
    }

    @Test
    void givesTheRestToThoseWhoWantMore() {
        List<Demand> demands = List.of(demand("a", "cpus:1", 0, 2), demand("b", "cpus:1", 0, 99));
        assertThat(FairShares.of(List.of(CLUSTER), Map.of(), Map.of(), demands)).isEqualTo(Map.of("a", 2, "b", 7));
    }

    @Test
    void tasksKeepTheirPlace() {
        List<Demand> demands = List.of(demand("a", "cpus:1", 7, 99), demand("b", "cpus:1", 0, 99));
        assertThat(FairShares.of(List.of(Resources.parse("cpus:2")), Map.of(), Map.of(), demands))
                .isEqualTo(Map.of("a", 7, "b", 2));
    }

    @Test
    void aTaskNeedsOneMachineWithRoom() {
        List<Resources> machines = List.of(Resources.parse("cpus:3"), Resources.parse("cpus:5"));
        List<Demand> demands = List.of(demand("small", "cpus:1", 0, 99), demand("large", "cpus:4", 0, 99));
        assertThat(FairShares.of(machines, Map.of(), Map.of(), demands)).isEqualTo(Map.of("small", 4, "large", 1));
    }

    @Test
    void observesLimitsAndGuarantees() {
        List<Demand> demands = List.of(demand("a", "cpus:1", 0, 99), demand("b", "cpus:1", 0, 99));
        assertThat(FairShares.of(List.of(CLUSTER), Map.of(), Map.of("a", quota(0, 2)), demands))
                .isEqualTo(Map.of("a", 2, "b", 7));
        assertThat(FairShares.of(List.of(CLUSTER), Map.of(), Map.of("a", quota(6, 0)), demands))
                .isEqualTo(Map.of("a", 6, "b", 3));
        List<Demand> quiet = List.of(demand("a", "cpus:1", 0, 0), demand("b", "cpus:1", 0, 99));
        assertThat(FairShares.of(List.of(CLUSTER), Map.of(), Map.of("a", quota(6, 0)), quiet))
                .as("the guarantee stays free")
                .isEqualTo(Map.of("a", 0, "b", 3));
    }
}
