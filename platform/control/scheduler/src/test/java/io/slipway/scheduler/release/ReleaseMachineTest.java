package io.slipway.scheduler.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReleaseMachineTest {
    private static final PathId WEB = PathId.absolute("/web");
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant BEFORE = BEGIN.minusSeconds(100);
    private static final AppStatus READY = new AppStatus(WEB, BEGIN, BEGIN, false, 2, 2, 0, true, BEGIN);
    private static final AppStatus DEPLOYING = new AppStatus(WEB, BEGIN, BEGIN, true, 2, 0, 0, true, BEGIN);

    private static Release release(boolean autoRollback) {
        ReleasePolicy options = new ReleasePolicy(
                ReleasePolicy.Strategy.ROLLING, autoRollback, Duration.ofSeconds(60), 3, Duration.ofSeconds(5));
        TreeMap<PathId, Release.AppChange> apps = new TreeMap<>();
        apps.put(WEB, new Release.AppChange(BEFORE, BEGIN, BEGIN, 2));
        return Release.started("r", new Release.Plan(options, BEGIN, apps, new TreeMap<>()), "d");
    }

    private static Release rollingBack() {
        Release release = release(true);
        Problem problem = new Problem(Problem.Kind.FAILED, "why");
        Instant later = BEGIN.plusSeconds(20);
        return release.withStatus(release.status().rollingBack(problem, later).withRollback("back", later));
    }

    private static Optional<ReleaseStatus> next(Release release, AppStatus app, int seconds) {
        return next(release, List.of(app), BEGIN.plusSeconds(seconds));
    }

    private static Release withFailures(Release release, int count) {
        Release failed = release;
        for (int i = 0; i < count; i++) {
            failed = failed.withStatus(failed.status().withFailure());
        }
        return failed;
    }

    private static void assertEnds(Optional<ReleaseStatus> next, State state, Problem.Kind kind, String words) {
        ReleaseStatus status = next.orElseThrow();
        Problem problem = status.rollbackProblem() == null ? status.problem() : status.rollbackProblem();
        assertThat(status.state()).isEqualTo(state);
        assertThat(problem.kind()).isEqualTo(kind);
        assertThat(problem.message()).contains(words);
    }

    @Test
    void waitsWhileTheDeploymentIsUnderWay() {
        assertThat(next(release(true), DEPLOYING, 60)).isEmpty();
    }

    @Test
    void isLiveWhenAllInstancesServe() {
        ReleaseStatus live = next(release(true), READY, 3).orElseThrow();

        assertThat(live.state()).isEqualTo(State.LIVE);
        assertThat(live.since()).isEqualTo(BEGIN.plusSeconds(3));
        assertThat(live.problem()).isNull();
        assertThat(next(release(true), new AppStatus(WEB, BEGIN, BEGIN, false, 2, 1, 0, true, BEGIN), 3))
                .as("one instance is missing")
                .isEmpty();
    }

    @Test
    void anAppWithoutHealthChecksHasToRunForAWhile() {
        AppStatus unchecked = new AppStatus(WEB, BEGIN, BEGIN, false, 2, 2, 0, false, BEGIN.plusSeconds(10));

        assertThat(next(release(true), unchecked, 14)).isEmpty();
        assertThat(next(release(true), unchecked, 15)).map(ReleaseStatus::state).contains(State.LIVE);
    }

    @Test
    void failsByTasksOfTheNewVersion() {
        assertThat(next(withFailures(release(false), 2), DEPLOYING, 5)).isEmpty();
        assertEnds(
                next(withFailures(release(false), 3), DEPLOYING, 5),
                State.FAILED,
                Problem.Kind.FAILED,
                "3 tasks of the new version failed");
    }

    @Test
    void failsWhenTheDeploymentEndedTooEarly() {
        AppStatus mixed = new AppStatus(WEB, BEGIN, BEGIN, false, 2, 1, 1, true, BEGIN);

        assertEnds(
                next(release(false), mixed, 5),
                State.FAILED,
                Problem.Kind.FAILED,
                "the deployment ended while 1 task of /web still ran the previous version");
    }

    @Test
    void isLateAfterItsTime() {
        assertThat(next(release(false), DEPLOYING, 60)).isEmpty();
        assertEnds(next(release(false), DEPLOYING, 61), State.FAILED, Problem.Kind.LATE, "not live after 60 s");
        assertThat(next(release(false), READY, 61))
                .as("what is live is not late")
                .map(ReleaseStatus::state)
                .contains(State.LIVE);
    }

    @Test
    void whatOthersChangeIsNotRolledBack() {
        Instant later = BEGIN.plusSeconds(2);
        AppStatus changed = new AppStatus(WEB, later, later, false, 2, 2, 0, true, later);
        AppStatus scaled = new AppStatus(WEB, later, BEGIN, false, 2, 2, 0, true, later);

        assertEnds(
                next(release(true), changed, 5), State.FAILED, Problem.Kind.OVERTAKEN, "someone else has changed /web");
        assertEnds(
                next(release(true), AppStatus.deleted(WEB, false), 5),
                State.FAILED,
                Problem.Kind.OVERTAKEN,
                "was deleted");
        assertThat(next(release(true), scaled, 5)).map(ReleaseStatus::state).contains(State.LIVE);
    }

    @Test
    void rollsBackWhenThatIsWanted() {
        assertEnds(
                next(withFailures(release(true), 3), DEPLOYING, 5), State.ROLLING_BACK, Problem.Kind.FAILED, "3 tasks");
        assertEnds(next(release(true), DEPLOYING, 61), State.ROLLING_BACK, Problem.Kind.LATE, "not live");
        assertThat(next(withFailures(release(true), 3), DEPLOYING, 5)
                        .orElseThrow()
                        .failures())
                .as("tasks of the version before count from now on")
                .isZero();
    }

    @Test
    void aRollbackIsAwaited() {
        AppStatus restored = new AppStatus(WEB, BEGIN.plusSeconds(20), BEGIN, false, 2, 2, 0, true, BEGIN);

        assertThat(next(rollingBack(), DEPLOYING, 80)).isEmpty();
        ReleaseStatus back = next(rollingBack(), restored, 30).orElseThrow();
        assertThat(back.state()).isEqualTo(State.ROLLED_BACK);
        assertThat(back.problem().message()).isEqualTo("why");
        assertThat(back.deployments()).containsExactly("d", "back");
    }

    @Test
    void aRollbackFailsToo() {
        assertEnds(next(rollingBack(), DEPLOYING, 81), State.ROLLBACK_FAILED, Problem.Kind.LATE, "not live");
        assertEnds(
                next(withFailures(rollingBack(), 3), DEPLOYING, 30),
                State.ROLLBACK_FAILED,
                Problem.Kind.FAILED,
                "3 tasks");
        assertThat(next(rollingBack(), DEPLOYING, 81).orElseThrow().problem().message())
                .isEqualTo("why");
    }

    @Test
    void canBeAborted() {
        assertThat(ReleaseMachine.aborted(release(false), true, BEGIN).state()).isEqualTo(State.ROLLING_BACK);
        assertThat(ReleaseMachine.aborted(release(true), false, BEGIN).state()).isEqualTo(State.FAILED);
        assertThat(ReleaseMachine.aborted(rollingBack(), false, BEGIN).state()).isEqualTo(State.ROLLBACK_FAILED);
    }

    @Test
    void anEndIsForGood() {
        Release ended = release(true).withStatus(next(release(true), READY, 3).orElseThrow());

        assertThat(next(ended, AppStatus.deleted(WEB, false), 1000)).isEmpty();
    }

    private static Optional<ReleaseStatus> next(Release release, List<AppStatus> apps, Instant now) {
        return ReleaseMachine.next(release, apps, Observation.NONE, now);
    }
}
