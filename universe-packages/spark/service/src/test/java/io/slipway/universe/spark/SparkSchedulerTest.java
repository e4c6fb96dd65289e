package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service with a fake master, on simulated time. */
class SparkSchedulerTest {
    private static final ApplicationSpec SPEC = new ApplicationSpec(
            "app-1", "words", "ann", "spark://x@h:1", "", "", 0, 0, List.of(), Map.of(), Map.of(), null);

    @TempDir
    Path folder;

    private final SimulatedTime time = new SimulatedTime();
    private final Map<String, String> variables = new HashMap<>(Map.of(
            "SLIPWAY_URL",
            "http://127.0.0.1:7070",
            "PORT_API",
            "31000",
            "SPARK_LIBRARIES",
            "mvn:org.apache.spark:spark-sql_2.13:4.2.0"));
    private FakeMaster master = new FakeMaster();
    private SimulatedLoop loop = time.newLoop("none");
    private Optional<SparkScheduler> running = Optional.empty();

    /** Starts the service; one that runs already crashes. */
    @BeforeEach
    void start() {
        loop.crash();
        loop = time.newLoop("spark");
        master = new FakeMaster();
        SparkSettings settings = SparkSettings.of(new Environment(variables));
        SparkScheduler scheduler = new SparkScheduler(
                settings, loop, new Ids(new Random(1)), SavedStateFormat.file(folder), master, on -> master);
        scheduler.start();
        time.advance(Duration.ofSeconds(1));
        running = Optional.of(scheduler);
    }

    private SparkScheduler scheduler() {
        return running.orElseThrow();
    }

    private <T> T result(CompletableFuture<T> answer) {
        time.settle();
        assertThat(answer).isCompleted();
        return answer.join();
    }

    private ApplicationView want(int executors, Integer... released) {
        List<Wanted> wanted = List.of(new Wanted(new Profile(0, 1, 1024, 1408), executors));
        return result(scheduler().update(SPEC, wanted, List.of(released))).orElseThrow();
    }

    @Test
    void asksForOffersOnlyWhileExecutorsWait() {
        assertThat(master.suppressed).isTrue();
        want(2);
        assertThat(master.suppressed).isFalse();

        master.offer(4, 8192);
        time.settle();

        assertThat(master.launched()).extracting(TaskInfo::name).containsExactly("app-1.1", "app-1.2");
        assertThat(master.suppressed).isTrue();
        master.offer(4, 8192);
        time.settle();
        assertThat(master.only(Call.Decline.class))
                .last()
                .satisfies(decline -> assertThat(decline.filters().refuse()).isGreaterThan(Duration.ofMinutes(5)));
    }

    @Test
    void explainsWhyExecutorsWait() {
        ApplicationView view = result(scheduler()
                        .update(SPEC, List.of(new Wanted(new Profile(0, 1, 1024, 32_768), 1)), List.of()))
                .orElseThrow();
        assertThat(view.waiting()).contains("needs 1 CPU and 32 GiB", "node-1, has 8 CPUs and 16 GiB");
    }

    @Test
    void tellsADriverAtOnceWhatHappens() {
        long version = want(1).version();
        CompletableFuture<Optional<ApplicationView>> news = scheduler().watch("app-1", version);
        time.settle();
        assertThat(news).isNotDone();

        master.offer(4, 8192);
        assertThat(result(news).orElseThrow().executors()).hasSize(1);
        long next = result(scheduler().watch("app-1", -1)).orElseThrow().version();
        CompletableFuture<Optional<ApplicationView>> draining = scheduler().watch("app-1", next);
        master.report("app-1.1", TaskState.TASK_RUNNING, TaskStatus.Reason.REASON_AGENT_DRAINING);
        assertThat(result(draining).orElseThrow().executors())
                .extracting(Executor::state)
                .containsExactly(Executor.State.DRAINING);
        assertThat(master.suppressed).as("a replacement waits").isFalse();

        CompletableFuture<Optional<ApplicationView>> quiet = scheduler()
                .watch(
                        "app-1",
                        result(scheduler().watch("app-1", -1)).orElseThrow().version());
        time.advance(Duration.ofSeconds(21));
        assertThat(quiet)
                .as("it answers after a while, so that the connection is in use")
                .isCompleted();
    }

    @Test
    void killsReleasedExecutorsUntilTheyEnd() {
        want(1);
        master.offer(4, 8192);
        time.settle();
        want(0, 1);
        assertThat(master.only(Call.Kill.class)).hasSize(1);
        time.advance(Duration.ofSeconds(5));
        assertThat(master.only(Call.Kill.class)).hasSize(1);
        time.advance(Duration.ofSeconds(10));
        assertThat(master.only(Call.Kill.class)).as("the first call was lost").hasSize(2);

        master.report("app-1.1", TaskState.TASK_KILLED, null);
        time.advance(Duration.ofSeconds(30));
        assertThat(master.only(Call.Kill.class)).hasSize(2);
    }

    @Test
    void aRestartKeepsDriversAndExecutors() {
        want(1);
        Submission submission = new Submission("http://h/a.jar", "a.Main", List.of(), Map.of(), Map.of());
        Driver driver = result(scheduler().submit(submission));
        master.offer(4, 8192);
        time.settle();
        assertThat(master.launched()).hasSize(2);

        start();

        assertThat(master.subscribed.get(0).id()).isEqualTo(new FrameworkId("framework-1"));
        assertThat(master.only(Call.Reconcile.class).toList().get(0).tasks())
                .extracting(task -> task.taskId().value())
                .containsExactlyInAnyOrder("app-1.1", driver.id() + ".1");
        assertThat(master.suppressed).isTrue();
        assertThat(want(1).executors()).hasSize(1);
        master.report(driver.id() + ".1", TaskState.TASK_RUNNING, null);
        time.settle();
        assertThat(result(scheduler().drivers())).extracting(Driver::state).containsExactly(Driver.State.RUNNING);
    }

    @Test
    void aDrainWaitsOnlyForADriverThatIsNotSupervised() {
        Driver batch = result(submit(Map.of()));
        result(submit(Map.of(Submission.SUPERVISE, "true")));
        offer();

        assertThat(master.launched())
                .extracting(task -> task.labels().getOrDefault(TaskInfo.FINISHES_LABEL, ""))
                .containsExactlyInAnyOrder("Spark driver " + batch.id(), "");
    }

    @Test
    void aTaskThatNobodyKnowsIsReplaced() {
        want(1);
        master.offer(4, 8192);
        time.settle();
        start();

        master.report("app-1.1", TaskState.TASK_LOST, TaskStatus.Reason.REASON_RECONCILIATION);
        time.advance(Duration.ofSeconds(2));
        master.offer(4, 8192);
        time.settle();

        assertThat(master.launched()).extracting(TaskInfo::name).containsExactly("app-1.2");
    }

    private void restartWith(Map<String, String> more) {
        variables.putAll(more);
        start();
    }

    private void offer() {
        master.offer(4, 8192);
        time.settle();
    }

    private ApplicationView application() {
        time.settle();
        return result(scheduler().watch("app-1", -1)).orElseThrow();
    }

    private CompletableFuture<Driver> submit(Map<String, String> properties) {
        return scheduler().submit(new Submission("http://h/a.jar", "a.Main", List.of(), properties, Map.of()));
    }

    @Test
    void aPreemptedExecutorIsDecommissionedAndReplacedWithoutAFailure() {
        restartWith(Map.of("TASKS_PRIORITY", "0"));
        want(1);
        offer();
        assertThat(TaskPriority.of(master.launched().get(0)))
                .contains(new TaskPriority(0, "app-1", Duration.ofSeconds(30)));
        master.report("app-1.1", TaskState.TASK_RUNNING, null);
        master.report("app-1.1", TaskState.TASK_RUNNING, TaskStatus.Reason.REASON_CONTAINER_PREEMPTED);
        time.settle();
        start();
        master.report("app-1.1", TaskState.TASK_RUNNING, TaskStatus.Reason.REASON_RECONCILIATION);
        assertThat(application().executors().get(0).state()).isEqualTo(Executor.State.DRAINING);
        assertThat(master.only(Call.Kill.class))
                .as("it has time to move its data")
                .isEmpty();

        master.report("app-1.1", TaskState.TASK_FINISHED, null);
        assertThat(application().executors().get(0).message()).contains("PREEMPTED");
        offer();
        master.report("app-1.2", TaskState.TASK_KILLED, TaskStatus.Reason.REASON_CONTAINER_PREEMPTED);
        offer();
        assertThat(master.launched())
                .as("no pause, as after a failed start")
                .extracting(TaskInfo::name)
                .containsExactly("app-1.2", "app-1.3");
        master.report("app-1.3", TaskState.TASK_STAGING, TaskStatus.Reason.REASON_CONTAINER_PREEMPTED);
        time.settle();
        assertThat(master.only(Call.Kill.class)).as("it has nothing to move").hasSize(1);
    }

    @Test
    void driversWaitWithTheirPriorityNeverBorrowAndAreKept() {
        restartWith(Map.of("TASKS_PRIORITY", "10", "TASKS_REVOCABLE", "true"));
        result(submit(Map.of("spark.driver.cores", "4")));
        Driver urgent = result(submit(Map.of("spark.driver.cores", "4", "spark.slipway.priority", "70")));
        offer();
        assertThat(master.launched()).singleElement().satisfies(task -> {
            assertThat(task.name()).isEqualTo(urgent.id() + ".1");
            assertThat(task.labels()).containsEntry(TaskPriority.LABEL, "70");
            assertThat(master.only(Call.PreemptionTerms.class).flatMap(terms -> terms.kept().stream()))
                    .containsExactly(task.taskId());
        });
        assertThat(want(1).waiting()).startsWith("waits until an agent lends 1 CPU");
        CompletableFuture<Driver> wrong = submit(Map.of("spark.slipway.priority", "high"));
        time.settle();
        assertThatThrownBy(wrong::join)
                .hasMessageContaining("spark.slipway.priority is 'high', expected a whole number");
    }

    @Test
    void whatAPolicyRefusesEndsWithItsTextAndIsNotLaunchedAgain() {
        restartWith(Map.of("SPARK_HISTORY", "file:/events"));
        want(2);
        result(submit(Map.of(Submission.SUPERVISE, "true")));
        offer();
        master.launched()
                .forEach(task ->
                        master.report(task.name(), TaskState.TASK_ERROR, TaskStatus.Reason.REASON_TASK_UNAUTHORIZED));
        time.advance(Duration.ofMinutes(2));
        offer();

        assertThat(master.launched()).hasSize(4);
        assertThat(application().ended())
                .isEqualTo("the cluster refuses its executors: because of REASON_TASK_UNAUTHORIZED");
        assertThat(result(scheduler().drivers()))
                .extracting(Driver::message)
                .containsOnly("the cluster refuses it: because of REASON_TASK_UNAUTHORIZED");
    }

    @Test
    void newTasksOfATeamsServiceNameItsPathAndEarlierOnesKeepTheirIds() {
        want(1);
        offer();
        restartWith(Map.of("MARATHON_APP_ID", "/shop/spark", "SERVICE_GUARDED", "true"));
        want(2);
        offer();
        want(0, 1, 2);

        assertThat(master.subscribed.get(0).roles()).containsExactly("shop");
        assertThat(master.subscribed.get(0).labels()).containsEntry("SLIPWAY_PATH", "/shop/spark");
        assertThat(master.only(Call.Kill.class).map(kill -> kill.taskId().value()))
                .containsExactlyInAnyOrder("app-1.1", "shop_spark@app-1.2");
    }

    @Test
    void aDriverWhoseOfferWasWithdrawnIsLaunchedAgain() {
        String id = result(submit(Map.of())).id();
        offer();
        master.report(id + ".1", TaskState.TASK_DROPPED, null);
        time.advance(Duration.ofSeconds(2));
        offer();
        assertThat(master.launched()).extracting(TaskInfo::name).containsExactly(id + ".1", id + ".2");
    }
}
