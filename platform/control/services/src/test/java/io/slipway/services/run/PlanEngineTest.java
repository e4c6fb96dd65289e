package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.services.plan.Note;
import io.slipway.services.plan.PlanChange;
import io.slipway.services.plan.StepRun;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanEngineTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final List<String> events = new ArrayList<>();
    private SimulatedTime time = new SimulatedTime();
    private MemoryDisk disk = new MemoryDisk();
    private FakeService service = new FakeService(time, new Random(1), 3);
    private SimulatedLoop loop = time.newLoop("services");
    private MemoryLog log = MemoryLog.single(disk);
    private PlanEngine engine = start();

    private PlanEngine start() {
        loop = time.newLoop("services");
        log = MemoryLog.single(disk);
        PlanEngine started = new PlanEngine(
                new ComponentContext(
                        loop,
                        new Ids(new Random(7)),
                        new Metrics(),
                        (kind, fields) -> events.add(kind + " " + String.join(" ", fields))),
                log,
                service,
                new NodeCalls(service::node),
                service.apps);
        log.start();
        return started;
    }

    private void restartLeader() {
        loop.crash();
        log.crash();
        engine = start();
    }

    private <T> T get(CompletableFuture<T> future) {
        time.until(future::isDone, LIMIT);
        return future.join();
    }

    private PlanView begin(String plan, Map<String, String> parameters) {
        return get(engine.start(get(engine.state("/db")).orElseThrow(), plan, parameters));
    }

    private PlanView view(String plan) {
        return get(engine.find("/db", plan)).orElseThrow();
    }

    private PlanView await(String plan, Predicate<PlanView> condition) {
        PlanView view = view(plan);
        for (int i = 0; i < 6000 && !condition.test(view); i++) {
            time.advance(Duration.ofMillis(100));
            view = view(plan);
        }
        assertThat(view).matches(condition);
        return view;
    }

    private static boolean isComplete(PlanView view) {
        return !view.run().isActive() && view.run().isComplete();
    }

    @Test
    void restartsOneNodeAfterTheOther() {
        begin("restart", Map.of());
        await("restart", PlanEngineTest::isComplete);
        assertThat(service.killed)
                .containsExactly("db.instance-0._app.0", "db.instance-1._app.0", "db.instance-2._app.0");
        assertThat(service.wiped).isEmpty();
        assertThat(events)
                .startsWith(
                        "service-plan-started app /db plan restart",
                        "service-step app /db plan restart step db-0:[restart] state STARTED reason ")
                .endsWith("service-plan-ended app /db plan restart reason complete")
                .hasSize(8);
    }

    @Test
    void waitsForANodeThatMayNotStopAndRestartsItLast() {
        service.obstacles.put(0, "orders-3 has 2 of 3 replicas in sync");
        begin("restart", Map.of());
        PlanView waiting = await(
                "restart",
                view -> service.killed.size() == 2
                        && view.notes().size() == 1
                        && view.run().steps().filter(StepRun::isOver).count() == 2);
        assertThat(waiting.notes().values()).singleElement().satisfies(note -> {
            assertThat(note.delayed()).isTrue();
            assertThat(note.reason()).isEqualTo("orders-3 has 2 of 3 replicas in sync");
        });
        time.advance(Duration.ofHours(3));
        assertThat(view("restart").run().isActive())
                .as("never fails by time-out")
                .isTrue();
        service.obstacles.clear();
        await("restart", PlanEngineTest::isComplete);
        assertThat(service.killed.get(2)).isEqualTo("db.instance-0._app.0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @SlowTest
    void aNewLeaderContinuesAtEveryStepAndRepeatsNone(int seed) {
        String label = "{\"plans\":{\"restart\":{\"phases\":[{\"name\":\"nodes\",\"steps\":[{\"restart\":true}]},"
                + "{\"name\":\"after\",\"steps\":[{\"run\":\"cleanup\",\"on\":\"each\"}]}]}}}";
        killLeaderAtEveryRequest(seed, label, "restart", Map.of(), place -> {
            assertThat(service.generations.values()).as(place).containsExactly(1, 1, 1);
            assertThat(service.operations).as(place).hasSize(3);
        });
    }

    /** The plan of Cassandra: a second replacement of the same node would delete what it has just copied. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNewLeaderContinuesAReplacementAndDeletesDataOnce(int seed) {
        String label = "{\"plans\":{\"replace\":{\"phases\":[{\"name\":\"node\",\"steps\":[{\"replace\":true}]},"
                + "{\"name\":\"data\",\"steps\":[{\"run\":\"repair-node\",\"on\":\"one\"}]}]}}}";
        killLeaderAtEveryRequest(seed, label, "replace", Map.of("pod", "db-1"), place -> {
            assertThat(service.wiped).as(place).containsExactly("db.instance-1._app.0");
            assertThat(service.killed).as(place).hasSize(1);
            assertThat(service.operations).as(place).hasSize(1);
        });
    }

    /** Each request and each response is once the last thing that a leader does. */
    private void killLeaderAtEveryRequest(
            int seed, String label, String plan, Map<String, String> parameters, Consumer<String> check) {
        for (int crashAt = 0, requests = 1; crashAt < requests; crashAt++) {
            time = new SimulatedTime();
            disk = new MemoryDisk();
            service = new FakeService(time, new Random(seed), 3);
            service.label = label;
            engine = start();
            begin(plan, parameters);
            int[] seen = {0};
            int crash = crashAt;
            service.onRequest = () -> {
                if (seen[0]++ == crash) {
                    loop.crash();
                    log.crash();
                }
            };
            for (int i = 0; i < 20_000 && (loop.isCrashed() || !isComplete(view(plan))); i++) {
                if (loop.isCrashed()) {
                    engine = start();
                }
                time.advance(Duration.ofMillis(50));
            }
            String place = "seed " + seed + ", leader killed at request " + crashAt;
            assertThat(view(plan)).as(place).matches(PlanEngineTest::isComplete);
            check.accept(place);
            requests = Math.min(seen[0], 150);
        }
    }

    private static final String PLANS = "{\"plans\":{}}";

    @Test
    void aDeploymentRestartsNodesByThePlan() {
        service.label = PLANS;
        service.obstacles.put(0, "orders-3 has 2 of 3 replicas in sync");
        assertThatThrownBy(() -> begin("update", Map.of())).hasMessageContaining("no deployment changes /db now");
        service.deploy("d1", 1);
        time.until(() -> service.killed.size() == 2, LIMIT);
        time.advance(Duration.ofMinutes(10));
        assertThat(service.definitions).as("node 0 may not stop").containsEntry(0, 0);
        assertThat(view("update").notes().values())
                .extracting(Note::reason)
                .containsExactly("orders-3 has 2 of 3 replicas in sync");
        service.obstacles.clear();
        await("update", PlanEngineTest::isComplete);
        assertThat(service.killed).hasSize(3);
        time.advance(Duration.ofMinutes(1));
        assertThat(service.deployment).isEmpty();
        int requests = service.requests;
        time.advance(Duration.ofHours(1));
        assertThat(service.requests).as("costs nothing afterwards").isEqualTo(requests);
    }

    @Test
    void anUpdateStopsAtTheFirstNodeAndCanBeRolledBack() {
        service.label = PLANS;
        service.broken.add(1);
        service.deploy("d1", 1);
        time.until(() -> service.killed.size() == 1, LIMIT);
        time.advance(Duration.ofHours(1));
        assertThat(service.killed).hasSize(1);
        assertThat(view("update").notes().values())
                .extracting(Note::reason)
                .containsExactly("the new task on 10.0.0.0 is RUNNING, not healthy yet: 2 partitions are not in sync");
        service.deploy("d2", 0);
        await("update", view -> view.run().deployment().equals("d2") && isComplete(view));
        assertThat(service.killed).containsExactly("db.instance-0._app.0", "db.instance-0._app.1");
    }

    @Test
    void anUpdateRestartsNodesWhoseDataHasNoOtherReplica() {
        service.label = PLANS;
        service.singleReplicas.add(1);
        begin("restart", Map.of());
        time.advance(Duration.ofHours(1));
        assertThat(service.killed).as("a restart asks first").hasSize(2);
        get(engine.change("/db", "restart", PlanChange.STOP, Optional.empty(), Optional.empty()));
        service.deploy("d1", 1);
        time.until(() -> service.killed.size() == 5, LIMIT);
        await("update", PlanEngineTest::isComplete);
        assertThat(service.generations.values()).containsExactly(2, 1, 2);
    }

    @Test
    void anUpdateWaitsForAnotherPlanAndLeavesOutItsNodes() {
        service.label = PLANS;
        service.obstacles.put(2, "not yet");
        begin("restart", Map.of("pod", "db-2"));
        service.deploy("d1", 1);
        time.advance(Duration.ofMinutes(1));
        assertThat(get(engine.obstacle("/db", "update"))).contains("the plan 'restart' of /db is active");
        service.obstacles.clear();
        await("restart", PlanEngineTest::isComplete);
        time.until(() -> service.killed.size() == 3, LIMIT);
        await("update", PlanEngineTest::isComplete);
        assertThat(service.generations.values()).containsExactly(1, 1, 1);
        assertThat(get(engine.obstacle("/db", "update"))).isEmpty();
    }

    @Test
    void anOperatorCanStopAnUpdateAndStartItAgain() {
        service.label = "{\"plans\":{\"update\":{\"phases\":[{\"name\":\"nodes\",\"strategy\":\"serial-canary\","
                + "\"steps\":[{\"restart\":true}]}]}}}";
        service.deploy("d1", 1);
        time.advance(Duration.ofMinutes(1));
        assertThat(service.killed).as("its package wants a confirmation").isEmpty();
        get(engine.change("/db", "update", PlanChange.CONTINUE, Optional.empty(), Optional.empty()));
        time.advance(Duration.ofMinutes(1));
        get(engine.change("/db", "update", PlanChange.STOP, Optional.empty(), Optional.empty()));
        time.advance(Duration.ofHours(1));
        assertThat(service.killed).hasSize(1);
        begin("update", Map.of("allow_unavailable", "true"));
        get(engine.change("/db", "update", PlanChange.CONTINUE, Optional.empty(), Optional.empty()));
        get(engine.change("/db", "update", PlanChange.CONTINUE, Optional.empty(), Optional.empty()));
        await("update", PlanEngineTest::isComplete);
        assertThat(service.generations.values()).containsExactly(1, 1, 1);
    }

    @Test
    void anUpdateEndsWhenItsDeploymentIsCancelled() {
        service.label = PLANS;
        service.deploy("d1", 1);
        time.until(() -> service.killed.size() == 1, LIMIT);
        service.deployment = "";
        await("update", view -> !view.run().isActive());
        time.advance(Duration.ofHours(1));
        assertThat(service.killed).hasSize(1);
        assertThat(events).contains("service-plan-ended app /db plan update reason its deployment has ended");
    }

    /** Each request and each response is once the last thing that a leader does, and then the rollback comes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @SlowTest
    void anUpdateSurvivesTheLeaderAtEveryStep(int seed) {
        for (int crashAt = 0, requests = 1; crashAt < requests; crashAt++) {
            time = new SimulatedTime();
            disk = new MemoryDisk();
            service = new FakeService(time, new Random(seed), 3);
            service.label = PLANS;
            int[] seen = {0};
            int crash = crashAt;
            service.onRequest = () -> {
                if (seen[0]++ == crash) {
                    loop.crash();
                    log.crash();
                }
            };
            engine = start();
            service.deploy("d1", 1);
            for (int i = 0; i < 20_000 && !service.deployment.isEmpty(); i++) {
                if (loop.isCrashed()) {
                    engine = start();
                }
                time.advance(Duration.ofMillis(50));
            }
            String place = "seed " + seed + ", leader killed at request " + crashAt;
            assertThat(service.deployment).as(place).isEmpty();
            assertThat(service.generations.values()).as(place).containsExactly(1, 1, 1);
            requests = Math.min(seen[0], 150);
        }
    }

    @Test
    void replacesOnlyTheNamedNode() {
        assertThatThrownBy(() -> begin("replace", Map.of()))
                .hasMessageContaining("name the node with the parameter pod");
        assertThatThrownBy(() -> begin("replace", Map.of("pod", "db-7")))
                .hasMessageContaining("there is no node 'db-7', only db-0, db-1, db-2");
        begin("replace", Map.of("pod", "db-1"));
        await("replace", PlanEngineTest::isComplete);
        assertThat(service.wiped).containsExactly("db.instance-1._app.0");
        assertThat(service.killed).hasSize(1);
    }

    @Test
    void runsOnePlanAtATime() {
        begin("restart", Map.of());
        assertThatThrownBy(() -> begin("replace", Map.of("pod", "db-1")))
                .hasMessageContaining("the plan 'restart' of /db is active");
        assertThat(get(engine.change("/db", "restart", PlanChange.STOP, Optional.empty(), Optional.empty())))
                .isTrue();
        assertThat(get(engine.change("/db", "restart", PlanChange.STOP, Optional.empty(), Optional.empty())))
                .isFalse();
        assertThatThrownBy(() -> begin("repair", Map.of()))
                .hasMessageContaining("/db has no plan 'repair' to start, only restart, replace");
    }

    @Test
    void anOperationOnOneNodeCanRunBesideARestart() {
        service.label = "{\"plans\":{\"topic\":{\"phases\":[{\"name\":\"a\",\"steps\":[{\"run\":\"create\","
                + "\"on\":\"one\"}]}]}}}";
        service.obstacles.putAll(Map.of(0, "no", 1, "no", 2, "no"));
        begin("restart", Map.of());
        begin("topic", Map.of());
        assertThatThrownBy(() -> begin("topic", Map.of())).hasMessageContaining("the plan 'topic' of /db is active");
        await("topic", PlanEngineTest::isComplete);
        assertThat(view("restart").run().isActive()).isTrue();
    }

    @Test
    void pausesAndContinues() {
        begin("restart", Map.of());
        await("restart", view -> service.killed.size() == 1);
        get(engine.change("/db", "restart", PlanChange.INTERRUPT, Optional.empty(), Optional.empty()));
        time.advance(Duration.ofMinutes(10));
        assertThat(service.killed).hasSize(1);
        restartLeader();
        time.advance(Duration.ofMinutes(10));
        assertThat(service.killed).as("still paused on the next leader").hasSize(1);
        assertThat(engine.health().healthy()).isTrue();
        assertThat(engine.health().problems())
                .singleElement()
                .asString()
                .contains("plan-waiting:/db:restart", "slipway service db plan resume restart");
        get(engine.change("/db", "restart", PlanChange.CONTINUE, Optional.empty(), Optional.empty()));
        await("restart", PlanEngineTest::isComplete);
        assertThat(service.killed).hasSize(3);
    }

    @Test
    void aCanaryPhaseWaitsForTwoConfirmations() {
        service.label = "{\"plans\":{\"restart\":{\"phases\":[{\"name\":\"nodes\",\"strategy\":\"serial-canary\","
                + "\"steps\":[{\"restart\":true}]}]}}}";
        begin("restart", Map.of());
        for (int expected : List.of(0, 1, 3)) {
            time.advance(Duration.ofMinutes(5));
            assertThat(service.killed).hasSize(expected);
            get(engine.change("/db", "restart", PlanChange.CONTINUE, Optional.empty(), Optional.empty()));
        }
        assertThat(view("restart")).matches(PlanEngineTest::isComplete);
    }

    @Test
    void stopsNoNodeThatRespondsWith404() {
        service.label = "{\"pod\":\"db\"}";
        service.questions = false;
        service.listsOperations = false;
        begin("restart", Map.of());

        await(
                "restart",
                view -> view.notes().values().stream()
                        .anyMatch(note -> note.reason().contains("status 404")));

        assertThat(service.killed).isEmpty();
    }

    @Test
    void restartsNodesThatListNoQuestionsByHealthAlone() {
        service.label = "{\"pod\":\"db\"}";
        service.questions = false;
        begin("restart", Map.of());

        await("restart", view -> service.killed.size() == 1);
    }

    @Test
    void restartsAnAppWithoutPlansByHealthAlone() {
        service.questions = false;
        service.listsOperations = false;
        service.deployment = "d1";
        begin("restart", Map.of());
        PlanView waiting = await("restart", view -> !view.notes().isEmpty());
        assertThat(waiting.notes().values().iterator().next().reason()).isEqualTo("deployment d1 is changing the app");
        service.deployment = "";
        await("restart", view -> service.killed.size() == 1);
    }

    @Test
    void endsWithItsApp() {
        begin("restart", Map.of());
        await("restart", view -> service.killed.size() == 1);
        service.deleted = true;
        await("restart", view -> !view.run().isActive());
        assertThat(view("restart").run().isComplete()).isFalse();
    }

    @Test
    void aFailedPlanStopsAndCanBeRepeated() {
        service.label = "{\"plans\":{\"work\":{\"phases\":[{\"name\":\"a\",\"steps\":[{\"run\":\"work\"}]}]}}}";
        service.failing = true;
        begin("work", Map.of());
        PlanView failed = await("work", view -> view.run().hasFailed());
        assertThat(failed.run().steps().map(StepRun::state))
                .containsExactly(StepRun.State.ERROR, StepRun.State.PENDING, StepRun.State.PENDING);
        time.advance(Duration.ofMinutes(5));
        assertThat(engine.health().healthy()).isTrue();
        assertThat(engine.health().problems().get(0).cause()).contains("plan 'work' of /db", "failed");
        assertThat(engine.health().problems()).singleElement().asString().contains("plan-failed:/db:work");
        assertThat(service.operations).hasSize(1);
        service.failing = false;
        StepRun step = failed.run().steps().findFirst().orElseThrow();
        get(engine.change("/db", "work", PlanChange.RESTART, Optional.of("a"), Optional.of(step.name())));
        await("work", PlanEngineTest::isComplete);
        assertThat(service.operations).hasSize(4);
        time.advance(Duration.ofSeconds(2));
        assertThat(engine.health().healthy()).isTrue();
    }
}
