package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.cosmosapi.MediaTypes;
import java.util.List;

/** The package manager: {@code /package}, with Cosmos' media types. Thread-safe. */
public final class Packages {
    private final ApiClient api;

    Packages(ApiClient api) {
        this.api = api;
    }

    /** Searches for packages. An empty {@code query} returns all. */
    public List<PackageSummary> search(String query) {
        Json body = query.isEmpty() ? Json.object() : Json.object().with("query", query);
        return call("search", 1, body).get("packages").items().stream()
                .map(PackageSummary::new)
                .toList();
    }

    /** The definition of a version of a package; an empty {@code version} stands for the default one. */
    public Json describe(String name, String version) {
        return call("describe", 3, named(name, version)).get("package");
    }

    /** The versions of a package, in the repository's order. */
    public List<String> versions(String name) {
        Json body = Json.object().with("packageName", name).with("includePackageVersions", true);
        return List.copyOf(
                call("list-versions", 1, body).get("results").fields().keySet());
    }

    /** The app or group that an installation would create. */
    public Json render(Installation installation) {
        return call("render", 1, installation.toJson()).get("marathonJson");
    }

    /**
     * As {@link #render}, and creates the secrets that {@link #install} would, for a caller that deploys it itself.
     */
    public Json prepare(Installation installation) {
        return call("render?provide=true", "render", 1, installation.toJson()).get("marathonJson");
    }

    /** Installs a package. The response contains the app id and the notes for the user. */
    public Json install(Installation installation) {
        return call("install", 2, installation.toJson());
    }

    /** Runs the checks of {@link #install} without a change. The response contains {@code appId}. */
    public Json planInstall(Installation installation) {
        return call("plan", 1, installation.toJson());
    }

    public List<InstalledPackage> list() {
        return list(Json.object());
    }

    /** The installed packages, each with its {@link InstalledPackage#update}. The masters read the repositories. */
    public List<InstalledPackage> listWithUpdates() {
        return list(Json.object().with("includeUpdates", true));
    }

    private List<InstalledPackage> list(Json request) {
        return call("list", 1, request).get("packages").items().stream()
                .map(InstalledPackage::new)
                .toList();
    }

    /** The definition from which an app or group was installed. */
    public Json describeInstalled(String appId) {
        return described(appId).get("package");
    }

    /** The options of an installed package, with their defaults. */
    public Json resolvedOptions(String appId) {
        return described(appId).get("resolvedOptions");
    }

    private Json described(String appId) {
        return service("describe", Json.object().with("appId", appId));
    }

    /**
     * Updates an installed package. Its apps stay stopped or scaled, unless the options change their number. The
     * response contains {@code marathonDeploymentId}, and {@code changedOptions} and {@code changes} as lines.
     */
    public Json update(Update update) {
        return update(update, false);
    }

    /** The same. With {@code resetInstances} all apps get the number of instances that the options say. */
    public Json update(Update update, boolean resetInstances) {
        return service("update", flagged(update.toJson(), "resetInstances", resetInstances));
    }

    /** The same for an update that may delete stored data. Without this, that is refused as {@code DeletesData}. */
    public Json updateDeletingData(Update update, boolean resetInstances) {
        return service("update", flagged(update.toJson().with("deleteData", true), "resetInstances", resetInstances));
    }

    /** What an update would delete of the stored data, in words. */
    public List<String> deletions(Update update) {
        return service("plan", update.toJson().with("optionsOnly", true))
                .get("deletes")
                .texts();
    }

    /**
     * What the removal of an app, group or package would do.
     *
     * @param usedBy the apps, pods and packages that use it
     * @param elsewhere the packages there that have data in other services
     * @param deletes what a wipe deletes in other services
     * @param keeps what it leaves there
     */
    public record RemovalPlan(List<String> usedBy, List<String> elsewhere, List<String> deletes, List<String> keeps)
            implements JsonRecord {}

    /** Returns what removing the app, group or package at a path would do. */
    public RemovalPlan planRemoval(String path, boolean wipe) {
        return ApiClient.decode(
                service("removal", flagged(Json.object().with("appId", path), "wipe", wipe)),
                RemovalPlan.class,
                "/cosmos/service/removal");
    }

    /** Runs the checks of {@link #update} without a change, and returns its lines and {@code marathonJson}. */
    public Json planUpdate(Update update, boolean resetInstances) {
        return service("plan", flagged(update.toJson(), "resetInstances", resetInstances));
    }

    /** As {@link #planUpdate}, without the checks of the scheduler, which may need what does not exist yet. */
    public Planned planOptions(Update update) {
        Json answer = service("plan", update.toJson().with("optionsOnly", true));
        return new Planned(answer.get("changes").texts(), answer.get("marathonJson"));
    }

    /**
     * What an update would do.
     *
     * @param changes a line for each change of the version and the apps
     * @param definition the app or group that it would deploy
     */
    public record Planned(List<String> changes, Json definition) {}

    private static Json flagged(Json body, String name, boolean set) {
        return set ? body.with(name, true) : body;
    }

    private Json service(String verb, Json body) {
        return api.post(
                "/cosmos/service/" + verb,
                MediaTypes.ofService(verb + "-request", 1),
                MediaTypes.ofService(verb + "-response", 1),
                body);
    }

    /** Uninstalls a package. The response lists what was removed. */
    public Json uninstall(Removal removal) {
        return call("uninstall", 1, removal.toJson());
    }

    /** The repositories in order. */
    public List<Json> repositories() {
        return call("repository/list", "repository.list", 1, Json.object())
                .get("repositories")
                .items();
    }

    /**
     * Adds a repository, if it can be read. Returns all repositories in order.
     *
     * @param index the position in the list, from 0; negative for the end
     */
    public List<Json> addRepository(String name, String uri, int index) {
        Json body = Json.object().with("name", name).with("uri", uri);
        return call("repository/add", "repository.add", 1, index < 0 ? body : body.with("index", index))
                .get("repositories")
                .items();
    }

    /** Removes a repository. Installed packages are not affected. Returns the other repositories. */
    public List<Json> removeRepository(String name) {
        return call("repository/delete", "repository.delete", 1, Json.object().with("name", name))
                .get("repositories")
                .items();
    }

    private static Json named(String name, String version) {
        Json body = Json.object().with("packageName", name);
        return version.isEmpty() ? body : body.with("packageVersion", version);
    }

    private Json call(String verb, int version, Json body) {
        return call(verb, verb, version, body);
    }

    private Json call(String path, String kind, int version, Json body) {
        return api.post(
                "/package/" + path,
                MediaTypes.ofPackage(kind + "-request", 1),
                MediaTypes.ofPackage(kind + "-response", version),
                body);
    }

    /**
     * An installation.
     *
     * @param version empty for the default version
     * @param options the user's options; missing for none
     * @param appId the id for the app; empty for the package's default
     */
    public record Installation(String name, String version, Json options, String appId) {
        /** Installs the default version with the default app id. */
        public static Installation of(String name, Json options) {
            return new Installation(name, "", options, "");
        }

        Json toJson() {
            Json body = named(name, version).with("options", options);
            return appId.isEmpty() ? body : body.with("appId", appId);
        }
    }

    /**
     * An update of an installed package.
     *
     * @param version the new version; empty for the current one
     * @param options the options to change
     * @param replace whether {@code options} replaces all previous options, instead of being merged into them
     */
    public record Update(String appId, String version, Json options, boolean replace) {
        Json toJson() {
            Json body =
                    Json.object().with("appId", appId).with("options", options).with("replace", replace);
            return version.isEmpty() ? body : body.with("packageVersion", version);
        }
    }

    /**
     * A removal.
     *
     * @param appId the installation; empty if there is only one, or with {@code all}
     * @param all whether to remove all installations of the package
     * @param wipe whether to delete persistent data
     */
    public record Removal(String name, String appId, boolean all, boolean wipe) {
        Json toJson() {
            Json body = Json.object().with("packageName", name);
            body = appId.isEmpty() ? body : body.with("appId", appId);
            body = all ? body.with("all", true) : body;
            return wipe ? body.with("wipe", true) : body;
        }
    }
}
