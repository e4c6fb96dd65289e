package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.runtime.id.Ids;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.run.PlanView;
import io.slipway.simulation.log.Flaw;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The plans of a service while something fails at one of their steps: the leader, a node, or its machine. */
@SlowTest
class ServicePlansTest {
    /** How many steps of each plan and kind of failure are tried; 0 for all of them. */
    private static final int STEPS = Integer.getInteger("slipway.simulation.steps", 4);

    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final String AGENT = "cpus:4;mem:1024;disk:1000;ports:[31000-31999]";
    private static final String PLANS =
            "{\"plans\":{\"restart\":{\"phases\":[{\"name\":\"nodes\",\"steps\":[{\"restart\":"
                    + "true}]},{\"name\":\"after\",\"steps\":[{\"run\":\"clean\",\"on\":\"one\"}]}]}}}";

    /** What an operator does. */
    enum Change {
        RESTART,
        REPLACE,
        UPDATE
    }

    /** What fails. */
    enum Victim {
        LEADER,
        NODE,
        AGENT,
        MACHINE
    }

    @ParameterizedTest
    @EnumSource(Change.class)
    void aPlanGoesOnWhateverFailsAtAnyStep(Change change) {
        int steps = new Run(change, Victim.LEADER, -1).steps();
        int stride = STEPS == 0 ? 1 : Math.max(1, steps / STEPS);
        int runs = 0;
        for (Victim victim : Victim.values()) {
            for (int at = Ids.secure().random().nextInt(stride); at < steps; at += stride) { // others in each run
                try {
                    new Run(change, victim, at).steps();
                    runs++;
                } catch (AssertionError e) {
                    throw new AssertionError(
                            change + ", " + victim + " fails at step " + at + ": " + e.getMessage(), e);
                }
            }
        }
        System.out.println(change + ": " + runs + " runs with a failure at one of " + steps + " steps");
    }

    /** One plan with one failure. */
    private static final class Run {
        private final World world = new World(5, new Masters.Plan(3, false, Flaw.NONE));
        private final Masters masters = world.masters();
        private final Change change;
        private final Victim victim;
        private final int failAt;
        private int step;
        private Optional<PlanRun> seen = Optional.empty();
        private long askAgain;

        Run(Change change, Victim victim, int failAt) {
            this.change = change;
            this.victim = victim;
            this.failAt = failAt;
            world.addAgents(4, AGENT);
            masters.killBudget().allow("/db", NODES);
            masters.killBudget().watch(world.services()::killed);
        }

        /** Runs the plan to its end and returns how many steps it had. */
        int steps() {
            put("sleep 1");
            List<String> before = awaitNodes();
            world.services().onStep(() -> {
                if (step++ == failAt) {
                    fail();
                }
            });
            if (change == Change.UPDATE) {
                put("sleep 2");
            } else {
                start();
            }
            String plan = change.name().toLowerCase(java.util.Locale.ROOT);
            world.until(
                    "the plan is complete",
                    () -> run(plan).filter(PlanRun::isComplete).isPresent(),
                    TIMEOUT);
            world.services().onStep(() -> {});
            List<String> after = awaitNodes();
            int replaced = change == Change.REPLACE ? 1 : NODES;
            assertThat(after.stream().filter(task -> !before.contains(task)).count())
                    .as("new tasks %s", after)
                    .isGreaterThanOrEqualTo(replaced);
            assertThat(world.services().kills())
                    .allSatisfy((instance, kills) -> assertThat(kills).isEqualTo(1));
            if (change != Change.REPLACE && victim == Victim.LEADER) {
                assertThat(world.services().completed()).hasSize(1);
            }
            return step;
        }

        private void fail() {
            switch (victim) {
                case LEADER -> {
                    MasterNode leader = masters.leader();
                    if (leader != null) {
                        leader.crash();
                        leader.startAfter(world.faults().between(10, 30_000));
                    }
                }
                case NODE ->
                    agent().tasks().filter(SimulatedTask::isAlive).findFirst().ifPresent(SimulatedTask::fail);
                case AGENT -> restart(agent(), false);
                case MACHINE -> restart(agent(), true);
            }
        }

        private SimulatedAgent agent() {
            List<SimulatedAgent> used = world.agents().stream()
                    .filter(agent -> !agent.alive().isEmpty())
                    .toList();
            return used.get(world.faults().below(used.size()));
        }

        private void restart(SimulatedAgent agent, boolean machine) {
            if (machine) {
                agent.losePower();
            } else {
                agent.crash();
            }
            var unused = world.time().after(world.faults().between(10, 60_000), agent::start);
        }

        private void put(String command) {
            String definition = Json.object()
                    .put("cmd", command)
                    .put("cpus", 1)
                    .put("mem", 64)
                    .put("instances", NODES)
                    .put("backoffSeconds", 1)
                    .put("maxLaunchDelaySeconds", 5)
                    .set("labels", Json.object().put("SLIPWAY_SERVICE_PLANS", PLANS))
                    .toString();
            String volume =
                    ",\"container\":{\"type\":\"MESOS\",\"volumes\":[{\"containerPath\":\"data\",\"mode\":\"RW\","
                            + "\"persistent\":{\"size\":10}}]},\"portDefinitions\":[{\"port\":0,\"name\":\"health\"}]}";
            String whole = definition.substring(0, definition.length() - 1) + volume;
            untilDone("the app is changed", () -> leader().put("/db", whole));
        }

        private MasterNode leader() {
            return Objects.requireNonNull(masters.leader(), "nobody leads");
        }

        private void start() {
            Map<String, String> parameters = change == Change.REPLACE ? Map.of("pod", "db-1") : Map.of();
            String plan = change.name().toLowerCase(java.util.Locale.ROOT);
            untilDone(
                    "the plan is started",
                    () -> run(plan).isPresent()
                            ? CompletableFuture.completedFuture(null)
                            : leader().plans()
                                    .state("/db")
                                    .thenCompose(
                                            state -> leader().plans().start(state.orElseThrow(), plan, parameters)));
        }

        /** Repeats a request until it succeeds. */
        private void untilDone(String what, Supplier<CompletableFuture<?>> request) {
            CompletableFuture<?>[] last = {null};
            long[] again = {0};
            world.until(
                    what,
                    () -> {
                        @Nullable CompletableFuture<?> present = last[0];
                        if (present != null && present.isDone() && !present.isCompletedExceptionally()) {
                            return true;
                        }
                        if (masters.leader() != null
                                && (present == null
                                        || present.isDone()
                                        || world.time().nanoTime() > again[0])) {
                            again[0] = world.time().nanoTime()
                                    + Duration.ofSeconds(30).toNanos();
                            last[0] = request.get();
                        }
                        return false;
                    },
                    TIMEOUT);
        }

        /** The last run of a plan, as a leader knew it a moment ago. */
        private Optional<PlanRun> run(String plan) {
            MasterNode leader = masters.leader();
            if (leader != null && world.time().nanoTime() >= askAgain) {
                askAgain = world.time().nanoTime() + Duration.ofMillis(500).toNanos();
                var unused = leader.plans().find("/db", plan).thenAccept(view -> seen = view.map(PlanView::run));
            }
            return seen;
        }

        /** The ids of the tasks, when all run and nothing is deployed. */
        private List<String> awaitNodes() {
            world.until("all nodes run", () -> masters.isIdle() && running().size() == NODES, TIMEOUT);
            return running();
        }

        private List<String> running() {
            return leader().apps().tasks(PathId.absolute("/db")).stream()
                    .filter(Task::isRunning)
                    .map(Task::id)
                    .toList();
        }
    }
}
