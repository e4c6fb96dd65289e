package io.slipway.scheduler.release;

import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What {@link StageMachine} decides on.
 *
 * @param apps the divided apps
 * @param behind the proxies that do not have the present weights yet
 * @param results of the checks, in this step
 * @param refusal why a load balancer leaves out the new version, or its clients get worse answers; also of a release
 *     without stages
 * @param unreachable why requests do not reach the new instances, although they run; also without stages
 * @param comparing whether the answers that clients get after the rollout are still being compared
 */
public record Observation(
        List<Versions> apps,
        List<String> behind,
        List<Stage.Result> results,
        Optional<String> refusal,
        Optional<String> unreachable,
        boolean comparing) {
    /** Of a release without stages. */
    public static final Observation NONE = new Observation(List.of(), List.of(), List.of(), Optional.empty());

    /**
     * The instances of one app.
     *
     * @param wanted how many instances the new version needs for this step
     * @param wantedOld how many the old version has
     * @param since when the last of those began to run
     */
    public record Versions(PathId app, int wanted, int wantedOld, int newServing, int oldServing, Instant since) {}

    /** Copies the lists. */
    public Observation {
        apps = List.copyOf(apps);
        behind = List.copyOf(behind);
        results = List.copyOf(results);
    }

    /** Of instances that requests reach. */
    public Observation(List<Versions> apps, List<String> behind, List<Stage.Result> results, Optional<String> refusal) {
        this(apps, behind, results, refusal, Optional.empty(), false);
    }

    /** Returns a copy with another {@link #unreachable}. */
    public Observation withUnreachable(Optional<String> why) {
        return new Observation(apps, behind, results, refusal, why, comparing);
    }

    /** Returns a copy with the state of the comparison of answers. */
    public Observation withAnswers(Stage.Verdict verdict, String message) {
        Optional<String> worse = Optional.of(message).filter(any -> verdict == Stage.Verdict.BAD);
        return new Observation(
                apps, behind, results, refusal.or(() -> worse), unreachable, verdict == Stage.Verdict.PENDING);
    }

    /** Why the new version is not complete for this step; empty if it is. */
    Optional<String> lack() {
        return apps.stream()
                .filter(app -> app.newServing() < app.wanted())
                .findFirst()
                .map(app -> app.newServing() + " of " + app.wanted() + " new instances of " + app.app() + " serve"
                        + unreachable.map(why -> "; " + why).orElse(""));
    }

    Optional<String> first(Stage.Verdict verdict) {
        return results.stream()
                .filter(result -> result.verdict() == verdict)
                .findFirst()
                .map(Stage.Result::describe);
    }
}
