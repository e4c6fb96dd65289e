package io.slipway.scheduler.release;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status of a release. {@link ReleaseMachine} defines the transitions.
 *
 * @param state its state
 * @param since when it entered that state
 * @param deployments the ids of its deployments: the first one deploys the new version, the second one rolls it back
 * @param failures the number of failed tasks of the last deployment; counted up to the allowed maximum
 * @param problem why it failed; null if it did not
 * @param rollbackProblem why the rollback failed; null if it did not
 * @param stage where a blue-green or canary release is; null for a rolling one
 * @param jobs where its jobs are
 */
public record ReleaseStatus(
        State state,
        Instant since,
        List<String> deployments,
        int failures,
        @Nullable Problem problem,
        @Nullable Problem rollbackProblem,
        @Nullable Stage stage,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JobStatus> jobs) {

    /** Copies the list. */
    public ReleaseStatus {
        deployments = List.copyOf(deployments);
        jobs = List.copyOf(jobs);
    }

    /** Of a release without jobs. */
    public ReleaseStatus(
            State state,
            Instant since,
            List<String> deployments,
            int failures,
            @Nullable Problem problem,
            @Nullable Problem rollbackProblem,
            @Nullable Stage stage) {
        this(state, since, deployments, failures, problem, rollbackProblem, stage, List.of());
    }

    /** Of a rolling release. */
    public ReleaseStatus(
            State state,
            Instant since,
            List<String> deployments,
            int failures,
            @Nullable Problem problem,
            @Nullable Problem rollbackProblem) {
        this(state, since, deployments, failures, problem, rollbackProblem, null);
    }

    /** The states of a release. */
    public enum State {
        /** The new version is being deployed, or is not live yet. */
        DEPLOYING("deploying"),
        /** Final: all instances run the new version and, with health checks, are healthy. */
        LIVE("live"),
        /** Final: the new version did not become live, and the apps were not rolled back. */
        FAILED("failed"),
        /** The previous version is being restored. */
        ROLLING_BACK("rolling-back"),
        /** Final: the previous version is live again. */
        ROLLED_BACK("rolled-back"),
        /** Final: the previous version did not become live. */
        ROLLBACK_FAILED("rollback-failed");

        private final String text;

        State(String text) {
            this.text = text;
        }

        /** As the API writes it. */
        public String text() {
            return text;
        }

        /** Whether the state is final. */
        public boolean isEnd() {
            return this != DEPLOYING && this != ROLLING_BACK;
        }
    }

    /**
     * Why a release or its rollback failed.
     *
     * @param kind the category, for programs
     * @param message the explanation, for users
     */
    public record Problem(Kind kind, String message) {
        /** The categories of problems. */
        public enum Kind {
            /** The deployment failed. */
            FAILED("failed"),
            /** The apps were not live in time. */
            LATE("late"),
            /** Another request changed the apps, so the release can neither complete nor be rolled back. */
            OVERTAKEN("overtaken"),
            /** A user aborted it. */
            ABORTED("aborted");

            private final String text;

            Kind(String text) {
                this.text = text;
            }

            /** As the API writes it. */
            public String text() {
                return text;
            }
        }
    }

    /** The status of a new release, which starts with this deployment. */
    static ReleaseStatus started(String deployment, Instant now) {
        return new ReleaseStatus(State.DEPLOYING, now, List.of(deployment), 0, null, null);
    }

    /** Returns a copy with one more failed task. */
    ReleaseStatus withFailure() {
        return new ReleaseStatus(state, since, deployments, failures + 1, problem, rollbackProblem, stage, jobs);
    }

    /** Whether {@link StageMachine} decides what comes next. */
    public boolean isStaged() {
        return state == State.DEPLOYING && stage != null;
    }

    ReleaseStatus with(Stage next) {
        return new ReleaseStatus(state, since, deployments, failures, problem, rollbackProblem, next, jobs);
    }

    /** Returns the status while requests go back to the old version, before the rollback. */
    ReleaseStatus aborting(Stage next, Problem why) {
        return new ReleaseStatus(state, since, deployments, failures, why, null, next, jobs);
    }

    /** Returns the final status after the new version, or in a rollback the previous one, became live. */
    ReleaseStatus succeeded(Instant now) {
        State end = state == State.DEPLOYING ? State.LIVE : State.ROLLED_BACK;
        return new ReleaseStatus(end, now, deployments, failures, problem, null, stage, jobs);
    }

    /** Returns the final status after the release or its rollback failed. */
    ReleaseStatus ended(Problem why, Instant now) {
        return state == State.DEPLOYING
                ? new ReleaseStatus(State.FAILED, now, deployments, failures, why, null, stage, jobs)
                : new ReleaseStatus(State.ROLLBACK_FAILED, now, deployments, failures, problem, why, stage, jobs);
    }

    /** Returns the status at the start of a rollback, before its deployment is known. */
    ReleaseStatus rollingBack(Problem why, Instant now) {
        Stage kept = stage == null || stage.phase() == Stage.Phase.RETIRING ? null : stage; // it divides the requests
        return new ReleaseStatus(State.ROLLING_BACK, now, deployments, 0, why, null, kept, jobs);
    }

    /**
     * Adds the deployment for the rollback.
     *
     * @param version the lowest version of its tasks; failures of earlier versions no longer count
     */
    public ReleaseStatus withRollback(String deployment, Instant version) {
        List<String> all = new java.util.ArrayList<>(deployments);
        all.add(deployment);
        return new ReleaseStatus(state, version, all, failures, problem, rollbackProblem, stage, jobs);
    }

    /** Whether it deploys, and not all its jobs have succeeded. */
    public boolean awaitsJobs() {
        return pendingJob().isPresent();
    }

    /** The job that it waits for; of several, one that has started. */
    public Optional<JobStatus> pendingJob() {
        return jobs.stream()
                .filter(job -> state == State.DEPLOYING && job.phase() != JobStatus.Phase.SUCCEEDED)
                .max(Comparator.comparing(JobStatus::phase));
    }

    /** Empty if it has no such job. */
    public Optional<JobStatus> job(PathId id) {
        return jobs.stream().filter(job -> job.id().equals(id)).findFirst();
    }

    ReleaseStatus withJobs(List<JobStatus> others) {
        return new ReleaseStatus(state, since, deployments, failures, problem, rollbackProblem, stage, others);
    }

    /** When its time limit began: again after each job, since those have their own. */
    public Instant timedSince() {
        return jobs.stream()
                .map(JobStatus::since)
                .filter(since::isBefore)
                .max(Instant::compareTo)
                .orElse(since);
    }
}
