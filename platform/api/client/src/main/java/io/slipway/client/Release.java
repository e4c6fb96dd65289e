package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A release of new versions of apps.
 *
 * @param json the complete object
 */
public record Release(Json json) {
    /** The new version is being deployed, or is being checked. */
    public static final String DEPLOYING = "deploying";

    /** All instances run the new version. */
    public static final String LIVE = "live";

    /** The previous version is being restored. */
    public static final String ROLLING_BACK = "rolling-back";

    /** The previous version is live again. */
    public static final String ROLLED_BACK = "rolled-back";

    public String id() {
        return json.get("id").text("");
    }

    /** The state: one of the constants above, {@code failed} or {@code rollback-failed}. */
    public String state() {
        return json.get("state").text("");
    }

    /** Whether the state is final. */
    public boolean hasEnded() {
        return json.get("ended").flag(false);
    }

    /** The start time, ISO-8601. */
    public String startedAt() {
        return json.get("startedAt").text("");
    }

    /** When the state last changed, ISO-8601. */
    public String since() {
        return json.get("since").text("");
    }

    /** The ids of the apps. */
    public List<String> apps() {
        return json.get("apps").items().stream()
                .map(app -> app.get("id").text(""))
                .toList();
    }

    /** The URLs at which edge serves one of its apps. Only {@link Releases#get} of a live release has them. */
    public List<String> urls(String app) {
        return ofApp(app).get("urls").texts();
    }

    /** The version that it has given to an app; empty if it has not changed the app. */
    public Optional<String> newVersion(String app) {
        return ofApp(app)
                .get("version")
                .text()
                .filter(version ->
                        !version.equals(ofApp(app).get("versionBefore").text("")));
    }

    /** Whether both versions of an app serve with the instances that they should have; empty unless it runs two. */
    public Optional<Boolean> isSettled(String app) {
        return Optional.of(ofApp(app).get("settled"))
                .filter(settled -> !settled.isMissing())
                .map(settled -> settled.flag(false));
    }

    private Json ofApp(String id) {
        return json.get("apps").items().stream()
                .filter(app -> app.get("id").text("").equals(id))
                .findFirst()
                .orElse(Json.MISSING);
    }

    /** The ids of its deployments: one for the new version, and one for a rollback. */
    public List<String> deployments() {
        return json.get("deployments").texts();
    }

    /** Where a blue-green or canary release is, or last was. */
    public Optional<Stage> stage() {
        Json stage = json.get("stage");
        return stage.isObject()
                ? Optional.of(new Stage(
                        stage.get("phase").text(""),
                        (int) stage.get("step").number(0),
                        json.get("steps").items().size() + 1,
                        (int) stage.get("weight").number(0),
                        stage.get("since").text(""),
                        stage.get("note").text(""),
                        stage.get("results").items().stream()
                                .map(result -> new CheckResult(
                                        result.get("check").text(""),
                                        result.get("verdict").text(""),
                                        result.get("message").text("")))
                                .toList()))
                : Optional.empty();
    }

    /** Whether it waits for a person: for approval, on request, or because a check has no data. */
    public boolean isHeld() {
        return state().equals(DEPLOYING)
                && stage().filter(stage -> List.of("holding", "undecided").contains(stage.phase()))
                        .isPresent();
    }

    /**
     * The progress of a blue-green or canary release.
     *
     * @param step from 1; in the last one the new version has all requests
     * @param weight the percentage of requests for the new version
     * @param since when the phase began, ISO-8601
     * @param note what it waits for; may be empty
     */
    public record Stage(
            String phase, int step, int steps, int weight, String since, String note, List<CheckResult> results) {}

    /**
     * What a check last said.
     *
     * @param verdict {@code good}, {@code bad}, {@code no-data}, or {@code pending} before its first answer
     */
    public record CheckResult(String check, String verdict, String message) {}

    /** The jobs that have to succeed before requests move. */
    public List<JobStatus> jobs() {
        return json.get("jobs").items().stream()
                .map(job -> new JobStatus(
                        job.get("id").text(""),
                        job.get("run").text(""),
                        job.get("state").text(""),
                        job.get("note").text("")))
                .toList();
    }

    /** Whether it deploys, and not all its jobs have succeeded. */
    public boolean awaitsJobs() {
        return state().equals(DEPLOYING)
                && jobs().stream().anyMatch(job -> !job.state().equals("succeeded"));
    }

    /**
     * A job of a release, with the ids for {@link Jobs#run}.
     *
     * @param state waiting, starting, running, succeeded, failed or skipped
     * @param note what it waits for, or why it failed; may be empty
     */
    public record JobStatus(String id, String run, String state, String note) {}

    /** Why the release failed. */
    public Optional<Problem> problem() {
        return problem("problem");
    }

    /** Why the rollback failed. */
    public Optional<Problem> rollbackProblem() {
        return problem("rollbackProblem");
    }

    private Optional<Problem> problem(String field) {
        Json problem = json.get(field);
        return problem.isObject()
                ? Optional.of(new Problem(
                        problem.get("kind").text(""), problem.get("message").text("")))
                : Optional.empty();
    }

    /**
     * The reason for a failure.
     *
     * @param kind {@code failed}, {@code late}, {@code overtaken} or {@code aborted}
     * @param message for users
     */
    public record Problem(String kind, String message) {
        /** Whether the release exceeded its time limit. */
        public boolean isLate() {
            return kind.equals("late");
        }
    }
}
