package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** The running deployments: {@code /v2/deployments}. Thread-safe. */
public final class Deployments {
    private static final String DEPLOYMENTS = "/v2/deployments";

    private final ApiClient api;

    Deployments(ApiClient api) {
        this.api = api;
    }

    public List<Deployment> list() {
        return api.get(DEPLOYMENTS).items().stream().map(Deployment::new).toList();
    }

    /** The deployment with this id; empty if it has ended. */
    public Optional<Deployment> find(String id) {
        return list().stream().filter(deployment -> deployment.id().equals(id)).findFirst();
    }

    /**
     * Cancels a deployment.
     *
     * @param force keeps the current state; otherwise a new deployment reverts the changes
     * @return the reverting deployment; its id is empty if there is none
     */
    public Change cancel(String id, boolean force) {
        return Change.of(api.send("DELETE", DEPLOYMENTS + "/" + Paths.segment(id) + "?force=" + force, Json.MISSING));
    }
}
