package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.FrameworkInfo;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real master and the real scheduler with scripted agents. */
class SchedulerScenariosTest {
    private static final Duration TIMEOUT = Duration.ofHours(2);
    private static final String AGENT = "cpus:4;mem:1024;ports:[31000-31999]";

    static LongStream seeds() {
        return Seeds.all();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void restartsOfMasterAndSchedulerKillNoTask(long seed) {
        World world = new World(seed);
        world.addAgents(3, AGENT);
        SchedulerHost scheduler = world.addScheduler();
        put(world, scheduler, 6);
        settled(world, scheduler, 6);
        Set<String> before = alive(world);
        for (int i = 0; i < 3; i++) {
            world.crashMaster(world.faults().between(10, 60_000));
            world.pass(world.faults().between(100, 120_000));
            scheduler.crash();
            world.pass(world.faults().between(10, 60_000));
            scheduler.start();
            world.pass(world.faults().between(10, 60_000));
        }
        settled(world, scheduler, 6);
        assertThat(alive(world))
                .as("seed %d: the same processes as before", seed)
                .isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void appHasItsInstancesAfterRandomFaults(long seed) {
        World world = new World(seed);
        world.faults().start(300, 0.2);
        world.addAgents(4, AGENT);
        world.agents().forEach(agent -> agent.setCrashChance(0.2));
        SchedulerHost scheduler = world.addScheduler();
        put(world, scheduler, 3);
        for (int i = 0; i < 25; i++) {
            world.pass(world.faults().between(10, 40_000));
            injectFault(world, scheduler);
        }
        world.agents().forEach(agent -> agent.setCrashChance(0));
        heal(world, scheduler);
        put(world, scheduler, 7);
        settled(world, scheduler, 7);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void lostAgentIsReplacedAndCanReturn(long seed) {
        World world = new World(seed);
        world.addAgents(3, AGENT);
        SchedulerHost scheduler = world.addScheduler();
        put(world, scheduler, 6);
        settled(world, scheduler, 6);
        SimulatedAgent lost = world.agents().get(world.faults().below(3));
        lost.connections().partition(true);
        world.until(
                "the others run all six",
                () -> alive(world).size() - lost.alive().size() == 6
                        && scheduler.running("/app").size() == 6,
                TIMEOUT);
        lost.connections().partition(false);
        settled(world, scheduler, 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void drainMovesInstancesOneByOneDespiteFaults(long seed) {
        World world = new World(seed);
        world.addAgents(4, AGENT);
        SchedulerHost scheduler = world.addScheduler();
        put(world, scheduler, 6);
        settled(world, scheduler, 6);
        SimulatedAgent drained = world.agents().stream()
                .filter(agent -> !agent.alive().isEmpty())
                .findFirst()
                .orElseThrow();
        var order = world.master().drain(Objects.requireNonNull(drained.id()), null);
        world.until("the drain is accepted", order::isDone, Duration.ofMinutes(1));
        int[] least = {6};
        if (world.faults().chance(0.5)) {
            world.crashMaster(world.faults().between(10, 20_000));
        }
        world.until(
                "the agent is empty",
                () -> {
                    least[0] = Math.min(least[0], alive(world).size());
                    return drained.alive().isEmpty();
                },
                TIMEOUT);
        settled(world, scheduler, 6);
        assertThat(least[0])
                .as("seed %d: at most one instance is missing at a time", seed)
                .isGreaterThanOrEqualTo(5);
        assertThat(drained.alive()).as("seed %d", seed).isEmpty();
        world.pass(Duration.ofMinutes(10));
        assertThat(drained.alive()).as("seed %d: no task returns", seed).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anInstanceWithDataKeepsItsResourcesAgainstAHungryFramework(long seed) {
        World world = new World(seed);
        world.addAgents(3, AGENT + ";disk:100;disk[MOUNT:/mnt/a]:50");
        SchedulerHost scheduler = world.addScheduler();
        accepted(world, scheduler, """
                {"cmd":"sleep 1000","cpus":2,"mem":64,"instances":3,"maxLaunchDelaySeconds":30,"container":{"type":"MESOS","volumes":[
                  {"containerPath":"data","mode":"RW","persistent":{"type":"mount","size":10}},
                  {"containerPath":"logs","mode":"RW","persistent":{"size":10}}]}}""");
        settled(world, scheduler, 3);
        ScriptedFramework hungry = world.addFramework(1000, FrameworkInfo.Capability.PARTITION_AWARE);
        world.faults().start(300, 0.2);
        for (int i = 0; i < 15; i++) {
            world.pass(world.faults().between(10, 20_000));
            injectFault(world, scheduler);
            world.agents().get(world.faults().below(3)).connections().partition(false);
        }
        heal(world, scheduler);
        accepted(world, scheduler, "{\"cmd\":\"sleep 2000\"}");
        world.until(
                "all three run again",
                () -> scheduler.isIdle() && scheduler.running("/app").size() == 3,
                TIMEOUT);

        accepted(world, scheduler, "{\"instances\":0}");
        world.until(
                "the other framework has the resources",
                () -> world.agents().stream()
                        .allMatch(agent -> agent.alive().equals(agent.alive(hungry.id()))
                                && agent.used().amount("cpus") > 2),
                TIMEOUT);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void changesStayWithinTheUpgradeStrategyDespiteCrashes(long seed) {
        World world = new World(seed);
        world.addAgents(5, AGENT);
        SchedulerHost scheduler = world.addScheduler();
        int instances = 2 + world.faults().below(7);
        double least = world.faults().below(5) / 4.0;
        double over = (1 + world.faults().below(4)) / 4.0;
        put(world, scheduler, instances);
        settled(world, scheduler, instances);
        int min = (int) Math.ceil(instances * least);
        int max = Math.max((int) Math.floor(instances * (1 + over)), min + 1);
        for (int change = 0; change < 3; change++) {
            Set<String> old = alive(world);
            accepted(
                    world,
                    scheduler,
                    "{\"cmd\":\"sleep %d\",\"upgradeStrategy\":{\"minimumHealthCapacity\":%s,\"maximumOverCapacity\":%s}}"
                            .formatted(change, least, over));
            while (!scheduler.isIdle() || alive(world).stream().anyMatch(old::contains)) {
                world.step();
                assertThat(alive(world).size()).as("seed %d", seed).isBetween(min, max);
                if (world.faults().chance(0.002)) {
                    scheduler.crash();
                    scheduler.start();
                } else if (world.faults().chance(0.001)) {
                    world.crashMaster(world.faults().between(10, 20_000));
                }
            }
            settled(world, scheduler, instances);
        }
    }

    private static void heal(World world, SchedulerHost scheduler) {
        world.agents().forEach(SimulatedAgent::start);
        world.agents().forEach(agent -> agent.connections().partition(false));
        world.faults().stop();
        scheduler.start();
    }

    private static void injectFault(World world, SchedulerHost scheduler) {
        Faults faults = world.faults();
        SimulatedAgent agent = world.agents().get(faults.below(world.agents().size()));
        switch (faults.below(7)) {
            case 0 -> world.crashMaster(faults.between(10, 60_000));
            case 1 -> world.master().loseLeadership();
            case 2 -> agent.connections().breakOff();
            case 3 -> agent.connections().partition(faults.chance(0.5));
            case 4 -> {
                if (agent.isUp()) {
                    agent.crash();
                } else {
                    agent.start();
                }
            }
            case 5 -> {
                if (scheduler.isUp()) {
                    scheduler.crash();
                } else {
                    scheduler.start();
                }
            }
            default -> scheduler.connections().breakOff();
        }
        world.agents().forEach(one -> {
            if (faults.chance(0.3)) {
                one.connections().partition(false);
            }
        });
    }

    /** Waits until the app is accepted: the scheduler may have just started or lost leadership. */
    private static void put(World world, SchedulerHost scheduler, int instances) {
        String json = "{\"cmd\":\"sleep 1000\",\"cpus\":1,\"mem\":64,\"instances\":" + instances
                + ",\"backoffSeconds\":1,\"maxLaunchDelaySeconds\":30}";
        accepted(world, scheduler, json);
    }

    private static void accepted(World world, SchedulerHost scheduler, String json) {
        var done = scheduler.put("/app", json);
        world.until("the app is accepted", done::isDone, Duration.ofMinutes(1));
        done.join();
    }

    private static void settled(World world, SchedulerHost scheduler, int instances) {
        world.until(
                "the scheduler runs " + instances + " instances and agents run no others",
                () -> scheduler.isIdle()
                        && scheduler.running("/app").size() == instances
                        && alive(world).equals(scheduler.running("/app"))
                        && world.agents().stream().allMatch(SimulatedAgent::isQuiet),
                TIMEOUT);
    }

    private static Set<String> alive(World world) {
        Set<String> alive = new TreeSet<>();
        world.agents().forEach(agent -> agent.alive().forEach(task -> alive.add(task.value())));
        return alive;
    }
}
