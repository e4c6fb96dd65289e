package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Releases: {@code /slipway/v1/releases}. The cluster continues them without the client. Thread-safe. */
public final class Releases {
    private static final String RELEASES = "/slipway/v1/releases";

    private final ApiClient api;

    Releases(ApiClient api) {
        this.api = api;
    }

    /**
     * Starts a release. Retries if there is no response; the release is still started only once.
     *
     * @param definitions the complete definitions of the apps and pods, each with its id
     * @param force cancels other deployments of the apps
     * @param retry called after each attempt without a response: whether to retry
     */
    public Release begin(List<Json> definitions, ReleasePolicy policy, boolean force, BooleanSupplier retry) {
        Json body = policy.json().with("apps", Json.array(definitions));
        return ApiClient.decode(
                api.change("POST", RELEASES + "?force=" + force + policy.parameters(), body, retry),
                Release.class,
                RELEASES);
    }

    /** What {@link #begin} would change.  Nothing is changed. */
    public ReleasePlan preview(List<Json> definitions, ReleasePolicy policy, BooleanSupplier retry) {
        return preview(definitions, policy, true, retry);
    }

    /** @param force whether another release of the apps is no obstacle */
    public ReleasePlan preview(List<Json> definitions, ReleasePolicy policy, boolean force, BooleanSupplier retry) {
        return ApiClient.decode(
                api.change(
                        "POST",
                        RELEASES + "?dryRun=true&force=" + force + policy.parameters(),
                        policy.json().with("apps", Json.array(definitions)),
                        retry),
                ReleasePlan.class,
                RELEASES);
    }

    /** As {@link #preview}, also for viewers. It does not find out whether a tag means another image now. */
    public ReleasePlan previewAsViewer(List<Json> definitions, ReleasePolicy policy) {
        return api.send(
                "POST",
                RELEASES + "/plan" + policy.parameters().replaceFirst("&", "?"),
                policy.json().with("apps", Json.array(definitions)),
                ReleasePlan.class);
    }

    /** The steps that a deployment of these apps and pods would take. Nothing is changed. */
    public List<List<Deployment.Action>> plan(List<Json> definitions) {
        Json body = Json.object().with("apps", Json.array(definitions));
        return new Deployment(api.send("POST", RELEASES + "?dryRun=true&force=true", body)).steps();
    }

    /** As {@link Groups#planRollback(String, String, boolean)}, for one app or pod. Changes nothing. */
    public Groups.Rollback planRollback(String id, String version, boolean withoutData) {
        return Groups.planRollback(api, Paths.ofId("/slipway/v1/workloads", id), version, withoutData);
    }

    /** The running releases and the last ones that ended, newest first. */
    public List<Release> list() {
        return api.get(RELEASES, Release.Listing.class).releases();
    }

    /**
     * The release with this id.
     *
     * @throws ClientException with status 404 if it is unknown, or has been forgotten
     */
    public Release get(String id) {
        return api.get(RELEASES + "/" + Paths.segment(id), Release.class);
    }

    /**
     * Aborts a running release.
     *
     * @param rollBack restores the previous version; otherwise the current state is kept
     */
    public Release abort(String id, boolean rollBack) {
        return act(id, "abort?rollback=" + rollBack);
    }

    /**
     * Ends the present step of a blue-green or canary release.
     *
     * @param step the step that is meant, so that a repeated request does not end the next one too
     * @param full skips all other steps as well
     */
    public Release promote(String id, int step, boolean full) {
        return act(id, "promote?step=" + step + "&full=" + full);
    }

    /** Keeps a blue-green or canary release at its present weight, until it is promoted or aborted. */
    public Release hold(String id) {
        return act(id, "hold");
    }

    /** Starts a new release of the same versions as one that has failed, and returns the new one. */
    public Release retry(String id) {
        return act(id, "retry");
    }

    private Release act(String id, String action) {
        return api.send("POST", RELEASES + "/" + Paths.segment(id) + "/" + action, Json.MISSING, Release.class);
    }
}
