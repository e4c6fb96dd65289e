package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** Groups of apps: {@code /v2/groups}. Thread-safe. */
public final class Groups {
    private static final String GROUPS = "/v2/groups";

    private final ApiClient api;

    Groups(ApiClient api) {
        this.api = api;
    }

    /** The group with everything below it; {@code /} is the root. */
    public Optional<Json> find(String id) {
        try {
            return Optional.of(api.get(Paths.below(GROUPS, id)));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Creates a group with its apps. */
    public Change create(Json definition) {
        return Change.of(api.change("POST", GROUPS, definition));
    }

    /** Replaces the given fields of the group. */
    public Change update(String id, Json fields, boolean force) {
        return Change.of(api.change("PUT", Paths.below(GROUPS, id) + "?force=" + force, fields));
    }

    /** Returns the steps that {@link #update} would take, without a change. Fails for the same reasons. */
    public List<List<Deployment.Action>> plan(String id, Json fields) {
        return new Deployment(api.send("PUT", Paths.below(GROUPS, id) + "?dryRun=true", fields)).steps();
    }

    /** Deletes the group with everything below it; with {@code wipe} also the persistent data. */
    public Change remove(String id, boolean force, boolean wipe) {
        String query = "?force=" + force + (wipe ? "&wipe=true" : "");
        return Change.of(api.change("DELETE", Paths.below(GROUPS, id) + query, Json.MISSING));
    }
}
