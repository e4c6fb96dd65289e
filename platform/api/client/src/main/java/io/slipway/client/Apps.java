package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Apps and their tasks: {@code /v2/apps}. Thread-safe. */
public final class Apps {
    private static final String APPS = "/v2/apps";

    private final ApiClient api;

    Apps(ApiClient api) {
        this.api = api;
    }

    /** All apps, without their tasks. */
    public List<App> list() {
        return api.get(APPS).get("apps").items().stream().map(App::new).toList();
    }

    /**
     * The apps that match {@code selector}, with their tasks.
     *
     * @param selector as in Marathon: {@code key}, {@code key==value}, separated by commas
     */
    public List<App> withLabels(String selector) {
        return api.get(APPS + "?embed=apps.tasks&label=" + Paths.value(selector)).get("apps").items().stream()
                .map(App::new)
                .toList();
    }

    /** The app with its tasks and last failure; empty if it does not exist. */
    public Optional<App> find(String id) {
        return ApiClient.unlessMissing(() -> get(id));
    }

    /**
     * The app with its tasks and last failure.
     *
     * @throws ClientException with status 404 if it does not exist
     */
    public App get(String id) {
        return new App(api.get(Paths.ofId(APPS, id)).get("app"));
    }

    public Change create(Json definition) {
        return Change.of(api.change("POST", APPS, definition));
    }

    /** Changes the given fields, or creates the app. */
    public Change update(String id, Json fields, boolean force) {
        return Change.of(api.change("PUT", Paths.ofId(APPS, id) + "?force=" + force, fields));
    }

    /**
     * Replaces the definitions of apps, in one deployment. Fields that a definition leaves out get their defaults.
     * Creates apps that do not exist.
     *
     * @param definitions complete ones, each with its id
     */
    public Change replace(List<Json> definitions, boolean force) {
        return replace(definitions, force, () -> false);
    }

    /**
     * As {@link #replace(List, boolean)}, but can also retry while no master answers. The change is still made only
     * once.
     *
     * @param retry called after each attempt without a response: whether to retry
     */
    public Change replace(List<Json> definitions, boolean force, BooleanSupplier retry) {
        return Change.of(api.change("PUT", replacePath(definitions) + "&force=" + force, body(definitions), retry));
    }

    /** Returns the steps that {@link #replace} would take, without a change. Fails for the same reasons. */
    public List<List<Deployment.Action>> plan(List<Json> definitions) {
        return new Deployment(api.send("PUT", replacePath(definitions) + "&dryRun=true", body(definitions))).steps();
    }

    /** For a single app this is its own path: error details then contain the fields as in its definition. */
    private static String replacePath(List<Json> definitions) {
        String path = definitions.size() == 1
                ? Paths.ofId(APPS, definitions.get(0).get("id").text(""))
                : APPS;
        return path + "?partialUpdate=false";
    }

    private static Json body(List<Json> definitions) {
        return definitions.size() == 1 ? definitions.get(0) : Json.array(definitions);
    }

    /** Changes the number of instances. */
    public Change scale(String id, int instances, boolean force) {
        return update(id, Json.object().with("instances", instances), force);
    }

    /** The autoscaled apps, each with its policy, the last decision and the last changes. */
    public List<Autoscaling> autoscaled() {
        return api.get("/slipway/v1/autoscale", Autoscaling.Listing.class).apps();
    }

    /** Replaces all tasks. */
    public Change restart(String id, boolean force) {
        return Change.of(api.change("POST", Paths.ofId(APPS, id) + "/restart?force=" + force, Json.MISSING));
    }

    /** Deletes the app; with {@code wipe} also its persistent data. */
    public Change remove(String id, boolean force, boolean wipe) {
        String query = "?force=" + force + (wipe ? "&wipe=true" : "");
        return Change.of(api.change("DELETE", Paths.ofId(APPS, id) + query, Json.MISSING));
    }

    public List<Task> tasks(String id) {
        return api.get(Paths.ofId(APPS, id) + "/tasks").get("tasks").items().stream()
                .map(Task::new)
                .toList();
    }

    /** The tasks of all apps. */
    public List<Task> tasks() {
        return api.get("/v2/tasks").get("tasks").items().stream().map(Task::new).toList();
    }

    /** Stops tasks once proxies have taken them out. Their apps start others. */
    public void kill(List<String> taskIds) {
        Json unused = api.send("POST", "/v2/tasks/delete", Json.object().with("ids", Json.texts(taskIds)));
    }

    /** The definition of a version. */
    public Json version(String id, String version) {
        return api.get(Paths.ofId(APPS, id) + "/versions/" + Paths.segment(version));
    }

    /** The versions, newest first. */
    public List<String> versions(String id) {
        return api.get(Paths.ofId(APPS, id) + "/versions").get("versions").texts();
    }
}
