package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** The secret store: {@code /secrets/v1/secret/default}. Thread-safe. */
public final class Secrets {
    private static final String STORE = "/secrets/v1/secret/default";

    private final ApiClient api;

    Secrets(ApiClient api) {
        this.api = api;
    }

    /** The paths of all secrets below a folder, relative to it. An empty folder stands for all secrets. */
    public List<String> list(String folder) {
        return api.get(Paths.below(STORE, folder) + "?list=true").get("array").items().stream()
                .map(path -> path.text(""))
                .toList();
    }

    /** The value of a secret; empty if it does not exist. */
    public Optional<String> find(String path) {
        try {
            return api.get(Paths.below(STORE, path)).get("value").text();
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Creates a secret.
     *
     * @throws ClientException with status 409 if it exists
     */
    public void create(String path, String value) {
        api.send("PUT", Paths.below(STORE, path), Json.object().with("value", value));
    }

    /**
     * Changes the value of a secret.
     *
     * @throws ClientException with status 404 if it does not exist
     */
    public void change(String path, String value) {
        api.send("PATCH", Paths.below(STORE, path), Json.object().with("value", value));
    }

    /**
     * Deletes a secret.
     *
     * @throws ClientException with status 404 if it does not exist
     */
    public void remove(String path) {
        api.send("DELETE", Paths.below(STORE, path), Json.MISSING);
    }
}
