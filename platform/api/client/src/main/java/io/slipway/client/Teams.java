package io.slipway.client;

import io.slipway.client.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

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
    public List<Team> list() {
        return api.get(PATH).get("teams").items().stream().map(Team::new).toList();
    }

    /** @throws ClientException with status 404 if there is no such team */
    public Team get(String name) {
        return new Team(api.get(path(name)));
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
            return new Team(api.creating().send("PUT", path, change.json()));
        } catch (ClientException e) {
            if (known || !(ApiClient.isUnanswered(e) || ApiClient.isOutage(e))) {
                throw e;
            }
            return new Team(repeated("PUT", path, change.json())); // the first attempt may have set up a part
        }
    }

    /** Changes only what {@code change} names. Fails with status 404 if there is no such team. */
    public Team update(String name, TeamChange change, boolean force) {
        return new Team(repeated("PATCH", path(name) + "?force=" + force, change.json()));
    }

    /**
     * Removes a team with its group, quota, policy and names, and its members' roles for its path.
     *
     * @param wipe also deletes its secrets and the volumes of its deleted apps
     * @throws ClientException with status 409 while it has workloads, or without {@code wipe} secrets or volumes
     */
    public void remove(String name, boolean wipe) {
        Json unused = repeated("DELETE", path(name) + "?wipe=" + wipe, Json.MISSING);
    }

    /** As {@link #remove}, and returns what stays of the team, in sentences. */
    public List<String> removeAndReport(String name, boolean wipe) {
        return repeated("DELETE", path(name) + "?report=true&wipe=" + wipe, Json.MISSING)
                .get("stays")
                .texts();
    }

    private Json repeated(String method, String path, Json body) {
        AtomicInteger left = new AtomicInteger(OUTAGE_RETRIES);
        return api.change(method, path, body, () -> left.getAndDecrement() > 0);
    }

    private static String path(String name) {
        return PATH + "/"
                + URLEncoder.encode(name.replaceAll("^/|/$", ""), StandardCharsets.UTF_8)
                        .replace("+", "%20");
    }
}
