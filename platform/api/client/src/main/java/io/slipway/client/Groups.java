package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.util.List;
import java.util.Optional;

/** Groups of apps: {@code /v2/groups}. Thread-safe. */
public final class Groups {
    private static final String GROUPS = "/v2/groups";
    private static final String TIMELINES = "/slipway/v1/groups";

    private final ApiClient api;

    Groups(ApiClient api) {
        this.api = api;
    }

    /** The group with everything below it; {@code /} is the root. */
    public Optional<Json> find(String id) {
        return ApiClient.unlessMissing(() -> api.get(Paths.ofId(GROUPS, id)));
    }

    /**
     * One change of a group.
     *
     * @param version its time
     * @param commit the one that its release has recorded
     * @param changes the apps and pods that it has changed
     */
    public record Version(String version, Optional<String> commit, List<MemberChange> changes) implements JsonRecord {}

    /** The changes of a group. */
    public record Versions(List<Version> versions) {}

    /**
     * What has changed in one app or pod.
     *
     * @param first whether this is its oldest known version
     * @param fields none for a restart
     */
    public record MemberChange(String id, boolean first, List<String> fields) {}

    /**
     * What a rollback would do.
     *
     * @param version the one that it goes back to
     * @param apps the definitions for {@link Releases#begin}, with their present numbers of instances
     */
    public record Rollback(String version, List<MemberChange> changes, List<KeptMember> kept, List<Json> apps)
            implements JsonRecord {}

    /** An app or pod that a rollback leaves as it is, although it was different. */
    public record KeptMember(String id, String reason) {
        /** Returns it as a sentence. */
        public String text() {
            return id + " stays as it is, because " + reason;
        }
    }

    /** The changes of the group's apps and pods, newest first. Scaling is left out. */
    public List<Version> history(String id) {
        return api.get(Paths.ofId(TIMELINES, id) + "/history", Versions.class).versions();
    }

    /** Plans a rollback to a version of {@link #history}, or with an empty one to the previous. Changes nothing. */
    public Rollback planRollback(String id, String version) {
        return planRollback(id, version, false);
    }

    /** The same. With {@code withoutData} a member also returns to a version that lacks one of its volumes. */
    public Rollback planRollback(String id, String version, boolean withoutData) {
        return planRollback(api, Paths.ofId(TIMELINES, id), version, withoutData);
    }

    static Rollback planRollback(ApiClient api, String of, String version, boolean withoutData) {
        return api.get(
                of + "/rollback?to=" + Paths.value(version) + (withoutData ? "&withoutData=true" : ""), Rollback.class);
    }

    /** Creates a group with its apps. */
    public Change create(Json definition) {
        return Change.of(api.change("POST", GROUPS, definition));
    }

    /** Replaces the given fields of the group. */
    public Change update(String id, Json fields, boolean force) {
        return Change.of(api.change("PUT", Paths.ofId(GROUPS, id) + "?force=" + force, fields));
    }

    /** Returns the steps that {@link #update} would take, without a change. Fails for the same reasons. */
    public List<List<Deployment.Action>> plan(String id, Json fields) {
        return new Deployment(api.send("PUT", Paths.ofId(GROUPS, id) + "?dryRun=true", fields)).steps();
    }

    /** Deletes the group with everything below it; with {@code wipe} also the persistent data. */
    public Change remove(String id, boolean force, boolean wipe) {
        String query = "?force=" + force + (wipe ? "&wipe=true" : "");
        return Change.of(api.change("DELETE", Paths.ofId(GROUPS, id) + query, Json.MISSING));
    }
}
