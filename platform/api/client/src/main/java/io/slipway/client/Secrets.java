package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The secret store: {@code /secrets/v1/secret/default}. Thread-safe. */
public final class Secrets {
    private static final String STORE = "/secrets/v1/secret/default";

    private final ApiClient api;

    Secrets(ApiClient api) {
        this.api = api;
    }

    /** The paths of all secrets below a folder, relative to it. An empty folder stands for all secrets. */
    public List<String> list(String folder) {
        return api.get(Paths.below(STORE, folder) + "?list=true", Secret.Content.class)
                .array()
                .orElse(List.of());
    }

    /** The value of a secret; empty if it does not exist. */
    public Optional<String> find(String path) {
        return ApiClient.unlessMissing(() -> api.get(Paths.below(STORE, path), Secret.Content.class))
                .flatMap(Secret.Content::value);
    }

    /**
     * Creates a secret.
     *
     * @throws ClientException with status 409 if it exists
     */
    public void create(String path, String value) {
        api.send("PUT", Paths.below(STORE, path), new Secret.Value(value).json());
    }

    /**
     * Changes the value of a secret.
     *
     * @throws ClientException with status 404 if it does not exist
     */
    public void change(String path, String value) {
        api.send("PATCH", Paths.below(STORE, path), new Secret.Value(value).json());
    }

    /**
     * Deletes a secret.
     *
     * @throws ClientException with status 404 if it does not exist, or 409 if an app, pod or job needs it
     */
    public void remove(String path) {
        remove(path, false);
    }

    /** Deletes a secret with all its versions; with {@code force} also one that is in use. */
    public void remove(String path, boolean force) {
        api.send("DELETE", Paths.below(STORE, path) + (force ? "?force=true" : ""), Json.MISSING);
    }

    /** The versions and users of a secret; empty if it does not exist. */
    public Optional<Secret> describe(String path) {
        String wanted = path.replaceAll("^/+|/+$", "");
        return describeAll(path).stream()
                .filter(secret -> secret.path().equals(wanted))
                .findFirst();
    }

    /** The versions and users of the secrets at and below a path. */
    public List<Secret> describeAll(String path) {
        return api.get(Paths.below(STORE, path) + "?list=true&details=true", Secret.Content.class)
                .secrets()
                .orElse(List.of());
    }

    /**
     * The value of one version.
     *
     * @throws ClientException with status 404 if it is not kept
     */
    public String value(String path, int version) {
        return api.get(Paths.below(STORE, path) + "?version=" + version, Secret.Content.class)
                .value()
                .orElseThrow();
    }

    /**
     * Makes an earlier value the next version.
     *
     * @param version empty for the one before the current value
     * @throws ClientException with status 404 if it is not kept
     */
    public void rollBack(String path, OptionalInt version) {
        api.send(
                "PATCH",
                Paths.below(STORE, path) + "?rollback="
                        + (version.isPresent() ? String.valueOf(version.getAsInt()) : "previous"),
                Json.object());
    }
}
