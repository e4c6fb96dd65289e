package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Attributes;
import io.slipway.simulation.SchedulerHost;
import io.slipway.simulation.World;
import io.slipway.testing.SlowTest;
import io.slipway.universe.spark.application.Claim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Spark's service between apps of a lower and a higher priority, with the real master and scheduler. */
@SlowTest
class SparkPrioritiesTest {
    private final World world = new World(1);

    private void deploy(SchedulerHost apps, String id, int instances, int priority) {
        var unused = apps.put(
                id,
                "{\"cmd\":\"sleep 1000\",\"cpus\":1,\"instances\":" + instances + ",\"priority\":" + priority
                        + ",\"upgradeStrategy\":{\"minimumHealthCapacity\":0}}");
        world.pass(Duration.ofMinutes(2));
    }

    @Test
    void executorsPreemptLowerWorkAndGiveWayToHigherWork() {
        world.addAgents(2, "cpus:4;mem:16384;disk:1000;ports:[31000-31999]", Attributes.parse("jdk:{21}"));
        SchedulerHost apps = world.addScheduler();
        SimulatedSpark spark = new SimulatedSpark(world);
        world.pass(Duration.ofSeconds(20));
        deploy(apps, "/low", 8, 1);

        spark.want("plain", 1);
        spark.want("report", 2, new Claim(10, null));
        world.pass(Duration.ofMinutes(1));
        assertThat(List.of(apps.running("/low").size(), spark.executors("report"), spark.executors("plain")))
                .containsExactly(6, 2, 0);

        deploy(apps, "/high", 7, 90);
        assertThat(List.of(
                        apps.running("/low").size(),
                        spark.executors("report"),
                        apps.running("/high").size()))
                .containsExactly(0, 1, 7);
        assertThat(spark.waiting("report")).contains("priority");
    }
}
