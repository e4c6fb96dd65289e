package io.slipway.scheduler.release;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.Staging;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.Stage.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The phases of a blue-green or canary release, while its state is deploying. Pure. Each step goes from Starting
 * through Checking and Shifting to Measuring, and from there to the next step, perhaps after Undecided or Holding. The
 * last step has all requests and Promoting in place of Measuring; Retiring follows it.
 *
 * <p>Failed tasks, a bad check or a time limit lead to Aborting, which gives all requests back to the old version. Only
 * then does the rollback remove the new instances. Every phase has a time limit.
 */
public final class StageMachine {

    /** A step that lacks data is this much longer before it asks a person: reports of proxies take seconds. */
    private static final Duration LATE_DATA = Duration.ofSeconds(10);

    private final ReleasePolicy policy;
    private final Staging staging;
    private final ReleaseStatus status;
    private final Stage stage;
    private final Instant now;

    /** For a release with a stage. */
    public StageMachine(Release release, Instant now) {
        this.policy = release.plan().policy();
        this.staging = Objects.requireNonNull(policy.staging());
        this.status = release.status();
        this.stage = Objects.requireNonNull(status.stage());
        this.now = now;
    }

    /** The next status, which may be the present one. Not for Retiring. */
    ReleaseStatus next(Observation seen, Optional<Problem> tasksFailed) {
        if (stage.phase() == Phase.ABORTING) {
            return restore(seen);
        }
        Stage known = stage.phase().measures() ? stage.withResults(seen.results()) : stage;
        Optional<Problem> problem = tasksFailed.or(() -> seen.first(Stage.Verdict.BAD)
                .map(why -> new Problem(Problem.Kind.FAILED, "a check failed at " + stage.weight() + " %: " + why)));
        if (problem.isPresent()) {
            return abort(known, problem.get());
        }
        Stage next = switch (stage.phase()) {
            case STARTING, CHECKING -> start(seen);
            case SHIFTING -> shift(seen);
            default -> measure(known, seen);
        };
        return next.phase() == stage.phase() && next.step() == stage.step() && isOver(limit())
                ? abort(
                        next,
                        new Problem(
                                Problem.Kind.LATE,
                                "it was still " + stage.phase().text() + " after " + limit().toSeconds() + " s: "
                                        + next.note()))
                : status.with(next);
    }

    private Duration limit() {
        return switch (stage.phase()) {
            case HOLDING, UNDECIDED -> staging.holdTimeout();
            case CHECKING -> policy.timeout().plus(policy.minRunning());
            case MEASURING, PROMOTING -> policy.timeout().plus(step().hold()).plus(LATE_DATA);
            default -> policy.timeout();
        };
    }

    private boolean isOver(Duration time) {
        return StoredTimes.hasPassed(stage.since(), time, now);
    }

    private Staging.Step step() {
        return staging.step(stage.step());
    }

    private boolean isLast() {
        return stage.step() >= staging.steps().size();
    }

    /** Checking does not go back to Starting, so that instances that come and go do not renew the time limit. */
    private Stage start(Observation seen) {
        if (seen.lack().isPresent()) {
            return stage.withNote(seen.lack().get());
        } else if (seen.apps().stream()
                .anyMatch(app -> !StoredTimes.hasPassed(app.since(), policy.minRunning(), now))) {
            return stage.phase() == Phase.CHECKING
                    ? stage.withNote("the new instances have not run for long enough")
                    : stage.in(Phase.CHECKING, now);
        }
        return stage.in(Phase.SHIFTING, now).withWeight(step().weight()).withResults(List.of());
    }

    private Stage shift(Observation seen) {
        return seen.behind().isEmpty()
                ? stage.in(isLast() ? Phase.PROMOTING : Phase.MEASURING, now)
                : stage.withNote("no acknowledgement from " + Proxies.listed(seen.behind()));
    }

    private Stage measure(Stage known, Observation seen) {
        if (stage.phase() == Phase.HOLDING) {
            return known;
        } else if (seen.lack().isPresent()) {
            return known.withNote(seen.lack().get());
        } else if (!stage.forced() && !isLast() && seen.apps().stream().anyMatch(app -> app.wanted() == 0)) {
            return known.in(Phase.HOLDING, now).withNote("it is held, because the app was stopped");
        } else if (stage.phase() != Phase.UNDECIDED && !isOver(step().hold())) {
            return known.withNote("");
        }
        Optional<String> pending = seen.first(Stage.Verdict.PENDING);
        if (pending.isPresent()) {
            return known.withNote(pending.get());
        } else if (step().approval()) {
            return known.in(Phase.HOLDING, now).withNote("it waits for approval");
        }
        Optional<String> missing = seen.first(Stage.Verdict.NO_DATA)
                .filter(any ->
                        !stage.forced() && !(isLast() && staging.keepOld().isZero()));
        if (missing.isEmpty()) {
            return after(known);
        }
        boolean asks = stage.phase() != Phase.UNDECIDED && isOver(step().hold().plus(LATE_DATA));
        return (asks ? known.in(Phase.UNDECIDED, now) : known).withNote(missing.get());
    }

    private Stage after(Stage known) {
        return isLast()
                ? known.in(Phase.RETIRING, now)
                : known.in(Phase.STARTING, now).atStep(stage.step() + 1);
    }

    private ReleaseStatus abort(Stage known, Problem why) {
        return status.aborting(known.in(Phase.ABORTING, now).withWeight(0), why);
    }

    /** While no old instance serves, the new ones keep the requests. */
    private ReleaseStatus restore(Observation seen) {
        Problem why = Objects.requireNonNull(status.problem());
        Optional<String> broken = seen.apps().stream()
                .filter(app -> app.wantedOld() > 0 && app.oldServing() == 0 && app.newServing() > 0)
                .findFirst()
                .map(app -> "no instance of the previous version of " + app.app() + " serves");
        if (broken.isPresent()) {
            return isOver(policy.timeout())
                    ? status.ended(
                            new Problem(
                                    Problem.Kind.FAILED,
                                    why.message() + "; it was not rolled back, because " + broken.get()),
                            now)
                    : status.with(stage.withNote(broken.get()));
        }
        return seen.behind().isEmpty() || isOver(Proxies.ACKNOWLEDGEMENT) ? status.rollingBack(why, now) : status;
    }

    /** A person has aborted it. Without the old instances, it is a rolling rollback. */
    ReleaseStatus abort(Problem why) {
        return switch (stage.phase()) {
            case ABORTING -> status;
            case RETIRING -> status.rollingBack(why, now);
            default -> abort(stage, why);
        };
    }

    /** A person stops it at its present weight; empty if it is too late for that. */
    public Optional<ReleaseStatus> hold() {
        Stage held = stage.in(Phase.HOLDING, now).withNote("it is held on request");
        return switch (stage.phase()) {
            case RETIRING, ABORTING -> Optional.empty();
            case STARTING, CHECKING -> Optional.of(status.with(held.atStep(stage.step() - 1)));
            default -> Optional.of(status.with(held));
        };
    }

    /**
     * A person ends the present step; empty if it does not wait for time, data or a person.
     *
     * @param full skips all steps but the last, which then does not wait for data either
     */
    public Optional<ReleaseStatus> promote(boolean full) {
        if (stage.phase() == Phase.ABORTING
                || stage.phase() == Phase.RETIRING
                || (!full && !stage.phase().measures())) {
            return Optional.empty();
        }
        Stage next = full && !isLast()
                ? stage.in(Phase.STARTING, now).atStep(staging.steps().size())
                : stage.phase().measures() ? after(stage) : stage;
        return Optional.of(status.with(full ? next.asForced() : next));
    }
}
