package io.slipway.client;

import io.slipway.client.json.Json;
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
        try {
            return Optional.of(api.get(Paths.ofId(GROUPS, id)));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** One change of a group. */
    public record Version(Json json) {
        /** Its time. */
        public String version() {
            return json.get("version").text("");
        }

        /** The commit that its release has recorded. */
        public Optional<String> commit() {
            return json.get("commit").text();
        }

        /** The apps and pods that it has changed. */
        public List<MemberChange> changes() {
            return json.get("changes").items().stream()
                    .map(one -> new MemberChange(
                            one.get("id").text(""),
                            one.get("first").flag(false),
                            one.get("fields").texts()))
                    .toList();
        }
    }

    /**
     * What has changed in one app or pod.
     *
     * @param first whether this is its oldest known version
     * @param fields none for a restart
     */
    public record MemberChange(String id, boolean first, List<String> fields) {}

    /** What a rollback would do. */
    public record Rollback(Json json) {
        /** The version that it goes back to. */
        public String version() {
            return json.get("version").text("");
        }

        /** The definitions for {@link Releases#begin}. */
        public List<Json> apps() {
            return json.get("apps").items();
        }

        /** A sentence for each app or pod that keeps its present version, although it was different. */
        public List<String> kept() {
            return json.get("kept").items().stream()
                    .map(one -> one.get("id").text("") + " stays as it is, because "
                            + one.get("reason").text(""))
                    .toList();
        }
    }

    /** The changes of the group's apps and pods, newest first. Scaling is left out. */
    public List<Version> history(String id) {
        return api.get(Paths.ofId(TIMELINES, id) + "/history").get("versions").items().stream()
                .map(Version::new)
                .toList();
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
        return new Rollback(
                api.get(of + "/rollback?to=" + Paths.value(version) + (withoutData ? "&withoutData=true" : "")));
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
