package io.slipway.universe.spark.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.application.Executor.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplicationsTest {
    private static final Profile SMALL = new Profile(0, 1, 1024, 1408);

    private final Applications applications = new Applications(List.of(), 0, "", Sharing.NONE);

    ApplicationsTest() {
        applications.cluster(16);
    }

    private static ApplicationSpec spec(String id, int maxCores) {
        return new ApplicationSpec(
                id,
                id,
                "ann",
                "spark://CoarseGrainedScheduler@h:1",
                "",
                "",
                maxCores,
                0,
                List.of(),
                Map.of(),
                Map.of(),
                null);
    }

    private void want(String id, int executors, int maxCores, long nowMs) {
        assertThat(applications.update(spec(id, maxCores), List.of(new Wanted(SMALL, executors)), List.of(), nowMs))
                .isTrue();
    }

    private Executor launchNext(long nowMs) {
        return applications.launch(applications.pending(nowMs).get(0), "agent", "host", nowMs);
    }

    private List<Executor> executors(String id) {
        return applications.view(id).orElseThrow().executors();
    }

    @Test
    void launchesAsManyExecutorsAsAreWanted() {
        want("a", 2, 0, 0);

        Executor first = launchNext(0);
        Executor second = launchNext(0);

        assertThat(List.of(first.task(), second.task())).containsExactly("a.1", "a.2");
        assertThat(applications.pending(0)).isEmpty();
        want("a", 1, 0, 0);
        assertThat(applications.released())
                .as("only Spark chooses which one leaves")
                .isEmpty();
    }

    @Test
    void applicationsWithoutLimitShareHalfTheCluster() {
        want("a", 100, 0, 0);
        assertThat(applications.pending(0)).hasSize(8);

        want("b", 100, 0, 0);
        assertThat(applications.pending(0))
                .extracting(one -> one.application().id())
                .containsExactly("a", "b", "a", "b", "a", "b", "a", "b");
        want("b", 100, 12, 0);
        assertThat(applications.pending(0)).as("4 and 12").hasSize(16);
    }

    @Test
    void oneExecutorIsAlwaysAllowed() {
        applications.cluster(2);
        applications.update(spec("a", 0), List.of(new Wanted(new Profile(0, 4, 1024, 1408), 3)), List.of(), 0);
        assertThat(applications.pending(0)).hasSize(1);
        launchNext(0);
        assertThat(applications.pending(0)).isEmpty();

        applications.explain(pending -> "", 0);
        assertThat(applications.view("a").orElseThrow().waiting()).contains("has 4 cores", "set spark.cores.max");
    }

    @Test
    void replacesFailedExecutorsAfterAGrowingPause() {
        want("a", 1, 0, 0);
        long now = 0;
        for (long pause : new long[] {1000, 2000, 4000}) {
            Executor executor = launchNext(now);
            applications.task(executor.task(), State.ENDED, 1, "failed", now);
            assertThat(applications.pending(now + pause - 1)).isEmpty();
            now += pause;
            assertThat(applications.pending(now)).hasSize(1);
        }
        Executor good = launchNext(now);
        applications.task(good.task(), State.RUNNING, null, "", now);
        applications.task(good.task(), State.ENDED, 1, "lost", now + 60_000);
        assertThat(applications.pending(now + 60_000)).as("it had started well").hasSize(1);
        assertThat(executors("a"))
                .last()
                .satisfies(executor -> assertThat(executor.exitCode()).isEqualTo(1));
    }

    @Test
    void killsReleasedExecutorsAndDoesNotReplaceThem() {
        want("a", 2, 0, 0);
        Executor first = launchNext(0);
        launchNext(0);

        applications.update(spec("a", 0), List.of(new Wanted(SMALL, 1)), List.of(first.id()), 0);

        assertThat(applications.released()).containsExactly(first.task());
        assertThat(applications.pending(0)).isEmpty();
        applications.task(first.task(), State.ENDED, 143, "", 0);
        assertThat(applications.released()).isEmpty();
    }

    @Test
    void replacesExecutorsOfADrainingNodeWhileTheyMoveTheirData() {
        want("a", 1, 0, 0);
        Executor leaving = launchNext(0);

        applications.task(leaving.task(), State.DRAINING, null, "", 0);

        assertThat(applications.pending(0)).hasSize(1);
        assertThat(applications.released()).isEmpty();
    }

    @Test
    void endsAnApplicationWithoutDriverAndLetsItReturn() {
        want("a", 1, 0, 0);
        Executor executor = launchNext(0);
        applications.expire(Applications.SILENCE_MS);
        assertThat(applications.released()).isEmpty();

        applications.expire(Applications.SILENCE_MS + 1);
        assertThat(applications.released()).containsExactly(executor.task());
        assertThat(applications.view("a").orElseThrow().ended()).contains("did not respond");

        want("a", 1, 0, Applications.SILENCE_MS + 2);
        assertThat(applications.view("a").orElseThrow().ended()).isEmpty();
        assertThat(applications.pending(Applications.SILENCE_MS + 2)).hasSize(1);
    }

    @Test
    void anEndedApplicationStaysEnded() {
        want("a", 1, 0, 0);
        assertThat(applications.end("a", "killed", 1)).isTrue();
        assertThat(applications.end("b", "killed", 1)).isFalse();

        assertThat(applications.update(spec("a", 0), List.of(), List.of(), 2)).isFalse();
        assertThat(applications.pending(2)).isEmpty();
    }

    @Test
    void aRestartedServiceKeepsExecutorsAndNeverReusesTheirNumbers() {
        want("a", 2, 0, 0);
        Executor first = launchNext(0);
        long version = applications.view("a").orElseThrow().version();

        Applications restarted = new Applications(applications.saved(), 50_000, "", Sharing.NONE);
        restarted.cluster(16);

        assertThat(restarted.tasks()).containsExactly(first.task());
        assertThat(restarted.view("a").orElseThrow().version()).isGreaterThan(version);
        assertThat(restarted
                        .launch(restarted.pending(50_000).get(0), "b", "b", 50_000)
                        .task())
                .isEqualTo("a.2");
        restarted.expire(100_000);
        assertThat(restarted.view("a").orElseThrow().ended())
                .as("the driver had no time to respond")
                .isEmpty();
    }

    @Test
    void aServiceWithoutStateDoesNotReuseNumbers() {
        ApplicationSpec spec = new ApplicationSpec(
                "a",
                "a",
                "ann",
                "spark://CoarseGrainedScheduler@h:1",
                "",
                "",
                0,
                7,
                List.of(),
                Map.of(),
                Map.of(),
                null);
        applications.update(spec, List.of(new Wanted(SMALL, 1)), List.of(), 0);
        assertThat(launchNext(0).task()).isEqualTo("a.8");
    }

    @Test
    void everyChangeHasANewVersion() {
        want("a", 1, 0, 0);
        long before = applications.view("a").orElseThrow().version();
        want("a", 1, 0, 0);
        assertThat(applications.view("a").orElseThrow().version()).isEqualTo(before);
        launchNext(0);
        assertThat(applications.view("a").orElseThrow().version()).isGreaterThan(before);
    }
}
