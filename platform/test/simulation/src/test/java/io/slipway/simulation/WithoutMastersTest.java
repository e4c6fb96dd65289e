package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.restart.RestartRule;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.simulation.log.Flaw;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Agents restart tasks with the real rule and timing, while real masters are lost or only cut off. */
class WithoutMastersTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(40);
    private static final Map<String, String> APPS = new TreeMap<>(Map.of(
            "/web", "'instances':3",
            "/db",
                    "'instances':2,'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}",
            "/single",
                    "'labels':{'MARATHON_SINGLE_INSTANCE_APP':'true'},'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}",
            "/external",
                    "'container':{'type':'DOCKER','docker':{'image':'db'},"
                            + "'volumes':[{'containerPath':'/data','mode':'RW',"
                            + "'external':{'name':'disk','provider':'dvdi',"
                            + "'options':{'dvdi/driver':'rexray'}}}]}"));

    private World world;

    static LongStream seeds() {
        return Seeds.all();
    }

    private void start(long seed, BiPredicate<FrameworkInfo, TaskInfo> rule) {
        world = new World(seed, new Masters.Plan(1, false, Flaw.NONE));
        world.setEventsPerCheck(20);
        world.addAgents(
                3,
                "cpus:8;mem:4000;disk:1000;ports:[31000-31099]",
                Attributes.NONE.with(TaskInfo.ENGINE_ATTRIBUTE, new Value.Text("docker")));
        world.agents().forEach(agent -> agent.restartAlone(rule));
        world.pass(Duration.ofSeconds(30));
        APPS.forEach((app, fields) -> {
            world.masters().killBudget().allow(app, 1000);
            CompletableFuture<?> answer =
                    master().put(app, ("{'cmd':'serve','cpus':0.1," + fields + "}").replace('\'', '"'));
            world.until("the answer", answer::isDone, TIMEOUT);
            answer.join();
        });
        settle();
    }

    private MasterNode master() {
        return world.masters().nodes().get(0);
    }

    private List<SimulatedTask> alive() {
        return world.agents().stream()
                .flatMap(SimulatedAgent::tasks)
                .filter(SimulatedTask::isAlive)
                .toList();
    }

    private static boolean isExclusive(SimulatedTask task) {
        return Set.of("single", "external").contains(task.info().name());
    }

    private void checkWriters() {
        Set<String> written = new HashSet<>();
        for (SimulatedTask task : alive()) {
            Stream.concat(
                            task.info().volumes().stream().map(PersistentVolume::persistenceId),
                            Stream.of(task.info().name()).filter(name -> isExclusive(task)))
                    .forEach(volume -> {
                        if (!written.add(volume)) {
                            throw new AssertionError(volume + " has two writers");
                        }
                    });
        }
    }

    private void until(String what, BooleanSupplier condition) {
        long end = world.time().nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.time().nanoTime() > end) {
                throw new AssertionError("timeout: " + what
                        + world.agents().stream().map(SimulatedAgent::describe).toList());
            }
            world.step();
            checkWriters();
        }
    }

    private void pass(Duration time) {
        AtomicBoolean over = new AtomicBoolean();
        SimulatedTime.Event unused = world.time().after(time, () -> over.set(true));
        until("the time", over::get);
    }

    private void settle() {
        until(
                "all run, and the master knows it",
                () -> world.agents().stream().allMatch(agent -> agent.isRegistered() && agent.isQuiet())
                        && alive().size() == 7
                        && alive().stream().allMatch(SimulatedTask::serves)
                        && master().leads()
                        && APPS.keySet().stream()
                                        .flatMap(app -> master().apps().tasks(PathId.absolute(app)).stream())
                                        .filter(Task::isRunning)
                                        .count()
                                == 7);
    }

    /** Tasks that simply run on are replaced by their unreachableStrategy, so those without a second copy crash. */
    private void cutOff(SimulatedAgent agent) {
        agent.connections().partition(true);
        agent.tasks().filter(WithoutMastersTest::isExclusive).forEach(SimulatedTask::fail);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void mastersThatReturnKeepRestartedTasksAndLearnOfTheFailures(long seed) {
        start(seed, RestartRule::allows);
        master().crash();
        alive().forEach(SimulatedTask::fail); // before the agents have noticed
        pass(Duration.ofSeconds(15));
        List<SimulatedTask> restarted = alive();
        assertThat(restarted).hasSize(5).noneMatch(WithoutMastersTest::isExclusive);

        master().start();
        settle();
        pass(Duration.ofSeconds(1));

        assertThat(alive()).containsAll(restarted);
        assertThat(master().apps().lastFailure(PathId.absolute("/web"))).isPresent();
    }

    @Test
    void aCrashLoopSlowsDown() {
        start(1, RestartRule::allows);
        SimulatedTask task =
                alive().stream().filter(one -> !isExclusive(one)).findFirst().orElseThrow();
        master().crash();
        for (int second = 0; second < 600; second++) {
            task.fail();
            pass(Duration.ofSeconds(1));
        }
        assertThat(task.restarts()).isBetween(13, 26);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void noRestartGivesAVolumeTwoWriters(long seed) {
        disturb(seed, RestartRule::allows);
    }

    @Test
    void theCheckFindsAnAgentThatRestartsEverything() {
        // The faults are random, so a single run may never give a volume a second writer.
        assertThatThrownBy(() -> LongStream.rangeClosed(1, 4).forEach(seed -> disturb(seed, (framework, task) -> true)))
                .hasMessageContaining("has two writers");
    }

    private void disturb(long seed, BiPredicate<FrameworkInfo, TaskInfo> rule) {
        start(seed, rule);
        Faults faults = world.faults();
        for (int round = 0; round < 6; round++) {
            SimulatedAgent agent = world.agents().get(round % 3);
            boolean partition = faults.chance(0.7);
            alive().stream()
                    .filter(task -> !isExclusive(task) && faults.chance(0.2))
                    .forEach(SimulatedTask::fail);
            pass(faults.between(1, 50));
            if (partition) {
                cutOff(agent);
            } else {
                master().crash();
            }
            for (int step = faults.below(6); step >= 0; step--) {
                alive().stream()
                        .filter(task -> faults.chance(0.4) || isExclusive(task))
                        .forEach(SimulatedTask::fail);
                if (faults.chance(0.2)) {
                    agent.crash();
                    agent.start();
                }
                pass(faults.between(1, 60_000));
            }
            if (partition) {
                agent.connections().partition(false);
            } else {
                master().start();
            }
            settle();
        }
    }
}
