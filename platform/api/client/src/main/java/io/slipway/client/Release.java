package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.http.paths.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A release of new versions of apps. Times are in ISO 8601.
 *
 * @param state one of the constants here, {@code failed} or {@code rollback-failed}
 * @param since when the state last changed
 * @param hasEnded whether the state is final
 * @param problem why it has failed
 * @param rollbackProblem why the rollback has failed
 * @param stage where a blue-green or canary release is, or last was
 * @param jobs those that have to succeed before requests move
 * @param deployments their ids: one for the new version, and one for a rollback
 * @param changes like the warnings, only in the response to its start; see {@link #plan}
 * @param policy the fields of its {@link ReleasePolicy}
 */
public record Release(
        String id,
        String state,
        String startedAt,
        String since,
        @JsonProperty("ended") boolean hasEnded,
        int failedTasks,
        Optional<Problem> problem,
        Optional<Problem> rollbackProblem,
        Optional<Stage> stage,
        @OmitEmpty List<JobStatus> jobs,
        List<String> deployments,
        @JsonProperty("apps") List<AppStatus> appStatus,
        @OmitEmpty List<ReleasePlan.AppChange> changes,
        @OmitEmpty List<String> warnings,
        @OmitEmpty List<ReleasePlan.CodedWarning> codedWarnings,
        @JsonAnyGetter @Tree("ReleasePolicy") Map<String, Json> policy)
        implements JsonRecord {
    /** The new version is being deployed, or is being checked. */
    public static final String DEPLOYING = "deploying";

    /** All instances run the new version. */
    public static final String LIVE = "live";

    /** The previous version is being restored. */
    public static final String ROLLING_BACK = "rolling-back";

    /** The previous version is live again. */
    public static final String ROLLED_BACK = "rolled-back";

    /**
     * One of its apps.
     *
     * @param urls at which edge serves it; only {@link Releases#get} of a live release has them
     * @param settled only while it runs two versions: whether each serves with the instances that it should have
     */
    public record AppStatus(
            String id,
            String version,
            Optional<String> versionBefore,
            @OmitEmpty List<String> urls,
            Optional<Boolean> settled) {}

    /**
     * The progress of a blue-green or canary release.
     *
     * @param step from 1; in the last one the new version has all requests
     * @param weight the percentage of requests for the new version
     * @param since when the phase began
     * @param note what it waits for; may be empty
     */
    public record Stage(String phase, int step, int weight, String since, String note, List<CheckResult> results) {}

    /**
     * What a check last said.
     *
     * @param verdict {@code good}, {@code bad}, {@code no-data}, or {@code pending} before its first result
     */
    public record CheckResult(String check, String verdict, String message) {}

    /**
     * A job of a release, with the ids for {@link Jobs#run}.
     *
     * @param state waiting, starting, running, succeeded, failed or skipped
     * @param note what it waits for, or why it failed; may be empty
     */
    public record JobStatus(String id, String run, String state, String since, String note) {}

    /**
     * The reason for a failure.
     *
     * @param kind {@code failed}, {@code late}, {@code overtaken} or {@code aborted}
     * @param message for users
     */
    public record Problem(String kind, String message) {
        /** Returns whether the release exceeded its time limit. */
        public boolean isLate() {
            return kind.equals("late");
        }
    }

    /** The running releases and the last ones that ended. */
    public record Listing(List<Release> releases) {}

    /** Returns the ids of the apps. */
    public List<String> apps() {
        return appStatus.stream().map(AppStatus::id).toList();
    }

    /** Returns the URLs of one of its apps. */
    public List<String> urls(String app) {
        return ofApp(app).map(AppStatus::urls).orElse(List.of());
    }

    /** Returns the version that it has given to an app; empty if it has not changed the app. */
    public Optional<String> newVersion(String app) {
        return ofApp(app)
                .filter(one -> !one.versionBefore.equals(Optional.of(one.version)))
                .map(AppStatus::version);
    }

    /** Returns whether both versions of an app have the instances that they should; empty unless it runs two. */
    public Optional<Boolean> isSettled(String app) {
        return ofApp(app).flatMap(AppStatus::settled);
    }

    private Optional<AppStatus> ofApp(String app) {
        return appStatus.stream().filter(one -> one.id.equals(app)).findFirst();
    }

    /** Returns its strategy, such as {@code rolling}. */
    public String strategy() {
        return policy.getOrDefault("strategy", Json.MISSING).text("");
    }

    /** Returns whether it is rolled back if it fails. */
    public boolean autoRollback() {
        return policy.getOrDefault("autoRollback", Json.MISSING).flag(true);
    }

    /** Returns the number of steps of a blue-green or canary release, the last one included. */
    public int steps() {
        return policy.getOrDefault("steps", Json.MISSING).items().size() + 1;
    }

    /** Returns what it changes. Only the response to its start has that. */
    public ReleasePlan plan() {
        return new ReleasePlan(true, List.of(), changes, warnings, codedWarnings);
    }

    /** Returns whether it waits for a person: for approval, on request, or because a check has no data. */
    public boolean isHeld() {
        return state.equals(DEPLOYING)
                && stage.filter(one -> List.of("holding", "undecided").contains(one.phase))
                        .isPresent();
    }

    /** Returns whether it deploys, and not all its jobs have succeeded. */
    public boolean awaitsJobs() {
        return state.equals(DEPLOYING) && jobs.stream().anyMatch(job -> !job.state.equals("succeeded"));
    }
}
