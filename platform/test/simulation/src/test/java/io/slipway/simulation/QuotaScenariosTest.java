package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A role that always requests more than its limit. */
class QuotaScenariosTest {
    private static final Resources FIVE = Resources.parse("cpus:5");

    static LongStream seeds() {
        return Seeds.all();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void roleNeverExceedsItsLimitDespiteFaults(long seed) {
        World world = greedy(seed);
        assertThat(world.master().limit("ci", FIVE)).isNotCompletedExceptionally();
        ScriptedFramework builds = world.addFramework("ci", 12, Capability.PARTITION_AWARE);
        ScriptedFramework apps = world.addFramework(6, Capability.PARTITION_AWARE);
        world.faults().start(300, 0.2);
        world.agents().forEach(agent -> agent.setCrashChance(0.2));
        for (int i = 0; i < 25; i++) {
            world.pass(world.faults().between(10, 40_000));
            injectFault(world, builds);
        }
        world.agents().forEach(agent -> agent.setCrashChance(0));
        world.agents().forEach(agent -> agent.connections().partition(false));
        world.faults().stop();
        world.pass(Duration.ofMinutes(3)); // by then every agent has detected a lost session
        builds.scale(5);
        world.until(
                "the role has five tasks, and apps have six",
                () -> builds.running().size() == 5
                        && builds.known().size() == 5
                        && apps.running().size() == 6
                        && world.agents().stream().allMatch(SimulatedAgent::isRegistered),
                Duration.ofMinutes(40));
        builds.scale(12);
        world.pass(Duration.ofMinutes(2));
        assertThat(builds.known())
                .as("seed %d: requests more than its limit", seed)
                .hasSize(5);
    }

    private static void injectFault(World world, ScriptedFramework framework) {
        Faults faults = world.faults();
        SimulatedAgent agent = world.agents().get(faults.below(world.agents().size()));
        world.agents().forEach(one -> one.connections().partition(false));
        switch (faults.below(8)) {
            case 0 -> world.crashMaster(faults.between(10, 20_000));
            case 1 -> world.master().loseLeadership();
            case 2 -> agent.connections().breakOff();
            case 3 -> {
                agent.crash();
                var unused = world.time().after(faults.between(10, 20_000), agent::start);
            }
            case 4 -> framework.connections().breakOff();
            case 5 -> agent.connections().partition(true);
            default -> framework.scale(faults.below(13));
        }
    }

    @Test
    void detectsARoleAboveItsLimit() {
        World world = greedy(7);
        world.addFramework("ci", 12);
        assertThatThrownBy(() -> world.pass(Duration.ofMinutes(1)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the limit of role ci is [cpus:5]");
    }

    private static World greedy(long seed) {
        World world = new World(seed);
        world.addAgents(4, "cpus:4;mem:1024");
        world.pass(Duration.ofSeconds(10));
        world.setMaxResources("ci", FIVE);
        return world;
    }
}
