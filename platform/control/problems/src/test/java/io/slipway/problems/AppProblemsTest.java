package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.health.Problem;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An app is checked once a second, as its instances come and go. */
class AppProblemsTest {
    private static final PathId ID = PathId.absolute("/shop/cart");
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    private final ProblemTracker tracker = new ProblemTracker(List.of(), 0);
    private final List<Failure> failures = new ArrayList<>();
    private final List<Problem> started = new ArrayList<>();
    private final List<Problem> ended = new ArrayList<>();
    private Set<PathId> changing = Set.of();
    private Instant configured = START;
    private Instant now = START;
    private Instant leadingSince = START;
    private int wanted = 1;
    private Map<String, String> labels = Map.of();
    private final AppWatch watch = new AppWatch(new PlannedWork());
    private Set<PathId> updating = Set.of();
    private List<Proxies.About> balancers = List.of();
    private boolean answers = true;
    private Map<AgentId, Deactivation> drains = Map.of();
    private List<Finding> found = List.of();
    private String failingHost = "host";

    private Instance instance(Condition condition, @Nullable Boolean healthy) {
        Run run = condition == Condition.SCHEDULED
                ? null
                : new Run(
                        new AgentId("a"),
                        "host",
                        "*",
                        Resources.EMPTY,
                        List.of(),
                        List.of(),
                        Attributes.NONE,
                        now,
                        now,
                        healthy,
                        null,
                        "",
                        null);
        return new Instance(
                new InstanceId("shop_cart.instance-1"),
                ID,
                configured,
                configured,
                0,
                Goal.RUNNING,
                condition,
                now,
                now,
                1,
                null,
                run);
    }

    private Instance instance(Condition condition) {
        return instance(condition, null);
    }

    private void crash(TaskState state) {
        failures.add(
                0,
                new Failure(
                        ID,
                        new TaskId("t"),
                        state,
                        TaskStatus.Source.SOURCE_EXECUTOR,
                        null,
                        "exit\n3",
                        3,
                        null,
                        failingHost,
                        configured,
                        now));
    }

    private void pass(int seconds, Instance... instances) {
        RunSpec spec = AppDefinition.of(ID)
                .cmd("true")
                .labels(labels)
                .build()
                .withVersion(configured, VersionInfo.at(configured));
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            Inspection.Nodes nodes = new Inspection.Nodes(
                    List.of(new NodeHealth(false, "agent", "host", "host", "a", List.of(), answers)),
                    List.of(),
                    drains,
                    0);
            found = watch.find(
                    new AppWatch.Round(
                            List.of(AppState.of(spec, wanted, List.of(instances), failures)),
                            updating,
                            List.of(),
                            balancers,
                            nodes),
                    new AppProblems(
                            changing,
                            "/shop/kafka"::equals,
                            id -> true,
                            id -> "no room",
                            tracker::isOpen,
                            leadingSince,
                            now),
                    Duration.between(START, now).toNanos());
            ProblemTracker.Changes changes = tracker.update(
                    found, source -> false, now, Duration.between(START, now).toNanos());
            started.addAll(changes.started());
            ended.addAll(changes.ended());
        }
    }

    private Instance[] all(Condition condition) {
        return Collections.nCopies(wanted, instance(condition)).toArray(Instance[]::new);
    }

    private Problem listed() {
        return tracker.all().get(0).problem();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 15, 1", "1, 240, 1", "1, 1, 300", "2, 90, 5", "5, 20, 1"})
    void aCrashLoopIsOneCriticalProblem(int instances, int lifeSeconds, int backoffSeconds) {
        wanted = instances;
        for (int round = 0; round < 12; round++) {
            pass(lifeSeconds, all(Condition.RUNNING));
            assertThat(tracker.all()).allMatch(one -> one.problem().isCritical());
            Stream.of(all(Condition.RUNNING)).forEach(one -> crash(TaskState.TASK_FAILED));
            pass(backoffSeconds, all(Condition.SCHEDULED));
        }
        assertThat(started).hasSize(1);
        assertThat(ended).isEmpty();
        assertThat(listed().cause()).endsWith("keep failing, last on host: exit 3");
        assertThat(listed().code()).contains("crash-loop");
        assertThat(listed().since()).isEqualTo(START.plusSeconds(lifeSeconds));
        assertThat(listed().next()).isEqualTo("slipway app status /shop/cart");

        pass(2 * (lifeSeconds + backoffSeconds) + 30, all(Condition.RUNNING));
        assertThat(ended).hasSize(1);
    }

    @Test
    void aLongBackoffKeepsTheCause() {
        for (int backoff : List.of(1, 10, 1000)) {
            crash(TaskState.TASK_FAILED);
            pass(backoff, instance(Condition.SCHEDULED));
        }
        assertThat(listed().cause()).contains("keep failing");
    }

    @Test
    void aNewDefinitionOrAStopEndsACrashLoop() {
        for (int afterwards : List.of(1, 0)) {
            for (int round = 0; round < 3; round++) {
                crash(TaskState.TASK_FAILED);
                pass(100, instance(Condition.RUNNING));
            }
            assertThat(tracker.all()).hasSize(1);
            wanted = afterwards;
            configured = wanted == 0 ? configured : now;
            pass(11, all(Condition.RUNNING));
            assertThat(tracker.all()).isEmpty();
        }
    }

    @Test
    void deploymentsOneCrashAndRebootsAreNoProblem() {
        changing = Set.of(ID);
        pass(5, instance(Condition.SCHEDULED));
        pass(300, instance(Condition.STAGING));
        for (int step = 0; step < 50; step++) {
            pass(3, instance(Condition.RUNNING), instance(Condition.SCHEDULED));
        }
        changing = Set.of();
        for (TaskState end : List.of(TaskState.TASK_FAILED, TaskState.TASK_GONE, TaskState.TASK_GONE)) {
            crash(end);
            pass(10, instance(Condition.STAGING));
            pass(10, instance(Condition.RUNNING));
        }
        assertThat(started).isEmpty();
    }

    @Test
    void aLostInstanceIsOneProblemUntilItsReplacementServes() {
        wanted = 2;
        Instance other = instance(Condition.RUNNING);
        Instance lost = instance(Condition.UNREACHABLE);
        pass(11, other, lost);
        assertThat(listed().cause()).isEqualTo("1 of 2 ready; node host is unreachable");
        assertThat(listed().isCritical()).isFalse();
        pass(30, other, instance(Condition.SCHEDULED));
        assertThat(listed().cause()).endsWith("1 cannot start: no room");
        assertThat(listed().code()).contains("cannot-start");
        pass(60, other, instance(Condition.STAGING));
        assertThat(ended).isEmpty();
        pass(11, other, lost, instance(Condition.RUNNING));
        assertThat(ended).hasSameSizeAs(started).hasSize(1);
    }

    @Test
    void anAppThatIsUnhealthyDownOrNeverReadyIsCritical() {
        pass(11, instance(Condition.RUNNING, false));
        pass(30, instance(Condition.RUNNING));
        pass(31, instance(Condition.STAGING));
        pass(30, instance(Condition.RUNNING));
        changing = Set.of(ID);
        pass(640, instance(Condition.STAGING));
        assertThat(started)
                .allMatch(Problem::isCritical)
                .extracting(Problem::cause)
                .containsExactly(
                        "0 of 1 ready; the health check fails on host",
                        "0 of 1 ready; it is down",
                        "0 of 1 ready; an instance is not ready 10 minutes after its start");
    }

    @Test
    void tasksThatWereStoppedWithTheirAgentAreNoCrashLoop() {
        wanted = 3;
        Stream.of(all(Condition.RUNNING)).forEach(one -> crash(TaskState.TASK_KILLED));
        pass(5, all(Condition.SCHEDULED));
        pass(30, all(Condition.RUNNING));
        assertThat(started).isEmpty();
    }

    @Test
    void theTimeWithoutMastersDoesNotCountAsWaiting() {
        Instance waiting = instance(Condition.SCHEDULED);
        now = now.plus(Duration.ofHours(1));
        leadingSince = now;
        pass(19, waiting);
        assertThat(started).isEmpty();
        pass(2, waiting);
        assertThat(started).hasSize(1);
    }

    private void edgesSay(String... failure) {
        balancers = Stream.of(failure)
                .map(one ->
                        new Proxies.About("", List.of(), List.of(), List.of(new Proxies.Backends(ID.toString(), one))))
                .toList();
    }

    @Test
    void aDeadRouteIsCriticalAlthoughTheSchedulerSeesNoFault() {
        Instance running = instance(Condition.RUNNING);
        pass(60, running);
        edgesSay("", "no backend");
        pass(9, running);
        assertThat(started).isEmpty();
        pass(6, running);
        assertThat(listed())
                .matches(Problem::isCritical)
                .extracting(Problem::path, Problem::cause)
                .containsExactly("/shop/cart", "1 of 1 ready; still, no backend");
        edgesSay("", "");
        pass(5, running);
        assertThat(ended).hasSize(1);
    }

    @Test
    void aStoppedAppAFirstStartAndAShortRestartAreNoOutage() {
        edgesSay("no backend");
        wanted = 0;
        pass(100);
        wanted = 1;
        changing = Set.of(ID);
        pass(300, instance(Condition.STAGING));
        pass(20, instance(Condition.RUNNING));
        updating = changing;
        pass(35, instance(Condition.STAGING));
        assertThat(started).isEmpty();
        pass(10, instance(Condition.STAGING));
        assertThat(started).singleElement().matches(Problem::isCritical);
    }

    @Test
    void aSilentNodeIsOnlyAWarningWhileEdgeReachesItsTask() {
        Instance running = instance(Condition.RUNNING);
        answers = false;
        edgesSay("");
        pass(75, running);
        pass(75, instance(Condition.UNREACHABLE));
        assertThat(listed().cause()).isEqualTo("0 of 1 ready; node host is unreachable; edge can still connect to it");
        assertThat(listed().isCritical()).isFalse();
        assertThat(found.get(0).nodes()).containsExactly("host");
        edgesSay("no backend");
        pass(1, instance(Condition.UNREACHABLE));
        assertThat(listed().isCritical()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 400", "false, 7500"})
    void aDrainExcusesAnOutageForALimitedTime(boolean activated, int seconds) {
        pass(60, instance(Condition.RUNNING));
        drains = Map.of(new AgentId("a"), new Deactivation(new Deactivation.Drain(now, null, false, null, 1), true));
        edgesSay("no backend");
        pass(600, instance(Condition.SCHEDULED));
        drains = activated ? Map.of() : drains;
        pass(120, instance(Condition.STAGING));
        assertThat(listed().isCritical()).isFalse();
        pass(seconds, instance(Condition.SCHEDULED));
        assertThat(listed().isCritical()).isTrue();
    }

    @Test
    void failuresOnOneNodeAreAWarningWhileAnotherServes() {
        wanted = 4;
        failingHost = "broken";
        Stream.of(all(Condition.RUNNING)).forEach(one -> crash(TaskState.TASK_FAILED));
        pass(2, instance(Condition.RUNNING), instance(Condition.SCHEDULED));
        assertThat(listed().isCritical()).isFalse();
        assertThat(found.get(0).nodes()).containsExactly("broken");
    }

    @Test
    void namesTheMissingAppThatAFirstDeploymentWaitsFor() {
        changing = Set.of(ID);
        labels = Map.of("SLIPWAY_NEEDS_APPS", "shop/kafka");
        pass(15, instance(Condition.STAGING));
        assertThat(started).isEmpty();
        labels = Map.of("SLIPWAY_NEEDS_APPS", "shop/kafka, /shop/cassandra");
        pass(15, instance(Condition.STAGING));
        assertThat(started)
                .singleElement()
                .extracting(Problem::cause)
                .asString()
                .contains("waits for /shop/cassandra, which does not exist");
    }
}
