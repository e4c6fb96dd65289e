package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * Teams: {@code /slipway/v1/teams}. Changes are for admins, and those of members and CI accounts also for owners.
 * One that a failover interrupts is sent again, which
 * completes it. Thread-safe.
 */
public final class Teams {
    private static final String PATH = "/slipway/v1/teams";
    private static final int OUTAGE_RETRIES = 2;

    private final ApiClient api;

    Teams(ApiClient api) {
        this.api = api;
    }

    /** Sorted by name. */
    public List<Team.Summary> list() {
        return api.get(PATH, Team.Listing.class).teams();
    }

    /** @throws ClientException with status 404 if there is no such team */
    public Team get(String name) {
        return api.get(path(name), Team.class);
    }

    /**
     * Sets up a team.
     *
     * @param force also if the quota cannot be met, or the team's policy refuses what runs at its path
     * @throws ClientException with status 409 in these cases without {@code force}, and 412 if the team exists
     */
    public Team create(String name, TeamChange change, boolean force) {
        String path = path(name) + "?force=" + force;
        boolean known = list().stream().anyMatch(team -> path(team.name()).equals(path(name)));
        try {
            return api.creating().send("PUT", path, change.json(), Team.class);
        } catch (ClientException e) {
            if (known || !(ApiClient.isUnanswered(e) || ApiClient.isOutage(e))) {
                throw e;
            }
            return repeated("PUT", path, change.json(), Team.class); // the first attempt may have set up a part
        }
    }

    /** Changes only what {@code change} names. Fails with status 404 if there is no such team. */
    public Team update(String name, TeamChange change, boolean force) {
        return repeated("PATCH", path(name) + "?force=" + force, change.json(), Team.class);
    }

    /**
     * Removes a team with its group, quota, policy and names, and its members' roles for its path.
     *
     * @param wipe also deletes its secrets and the volumes of its deleted apps
     * @throws ClientException with status 409 while it has workloads, or without {@code wipe} secrets or volumes
     */
    public void remove(String name, boolean wipe) {
        api.changeThroughFailover("DELETE", path(name) + "?wipe=" + wipe, Json.MISSING, OUTAGE_RETRIES);
    }

    /** As {@link #remove}, and returns what stays of the team, in sentences. */
    public List<String> removeAndReport(String name, boolean wipe) {
        return repeated("DELETE", path(name) + "?report=true&wipe=" + wipe, Json.MISSING, Team.Removed.class)
                .stays();
    }

    private <T extends Record> T repeated(String method, String path, Json body, Class<T> type) {
        return ApiClient.decode(api.changeThroughFailover(method, path, body, OUTAGE_RETRIES), type, path);
    }

    private static String path(String name) {
        return PATH + "/" + Paths.segment(name.replaceAll("^/|/$", ""));
    }
}
