package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.HttpTransport;
import io.slipway.packages.render.PackageLabels;
import io.slipway.packages.render.Rendering;
import io.slipway.runtime.id.Ids;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs, lists, updates and deletes the apps and groups of packages, through the scheduler. Thread-safe. */
public final class Services {
    private final Upstream marathon;
    private final Ids ids;

    /** @param marathon the scheduler's API, {@code /v2/apps} and so on */
    public Services(HttpTransport marathon, Ids ids) {
        this.ids = ids;
        this.marathon = new Upstream(marathon, "Marathon");
    }

    /**
     * Creates the rendered app or group, and returns its id. Fails with a {@link CosmosException}.
     *
     * @param dryRun whether the scheduler only checks it
     */
    public CompletableFuture<String> install(Caller caller, ObjectNode rendered, boolean dryRun) {
        String collection = (Rendering.isGroup(rendered) ? "/v2/groups" : "/v2/apps") + (dryRun ? "?dryRun=true" : "");
        String id = absolute(rendered.path("id").asText());
        return marathon.send(
                        caller,
                        "POST",
                        collection,
                        Installations.mark(rendered, ids.uuid().toString()))
                .thenApply(answer -> absolute(answer.path("id").asText(id)))
                .exceptionallyCompose(failure -> Upstream.statusOf(failure) != 409
                        ? CompletableFuture.failedFuture(failure)
                        : whyTaken(caller, id, Rendering.isGroup(rendered)).thenApply(error -> {
                            throw new CosmosException(error.with("appId", id), failure);
                        }));
    }

    private CompletableFuture<CosmosError> whyTaken(Caller caller, String id, boolean group) {
        return !group
                ? CompletableFuture.completedFuture(CosmosError.alreadyInstalled())
                : list(caller)
                        .thenApply(all -> all.stream().anyMatch(one -> one.id().equals(id))
                                ? CosmosError.alreadyInstalled()
                                : CosmosError.of(
                                                "GroupInUse",
                                                "The id " + id
                                                        + " is in use, not by a package. Choose another, or for a"
                                                        + " group run 'slipway group remove "
                                                        + id + "'")
                                        .withStatus(409));
    }

    /** Fails if the group of a package has other apps or pods, which its update or removal would delete. */
    public CompletableFuture<Void> requireAlone(Caller caller, Installed installed) {
        if (!installed.group()) {
            return CompletableFuture.completedFuture(null);
        }
        List<String> own =
                installed.apps().stream().map(app -> app.path("id").asText()).toList();
        return marathon.get(caller, "/v2/apps?id=" + installed.id() + "/")
                .thenAcceptBoth(marathon.get(caller, "/v2/pods"), (apps, pods) -> {
                    List<String> others = Stream.concat(apps.path("apps").valueStream(), pods.valueStream())
                            .map(one -> one.path("id").asText())
                            .filter(id -> id.startsWith(installed.id() + "/") && !own.contains(id))
                            .toList();
                    if (!others.isEmpty()) {
                        throw new CosmosException(CosmosError.of(
                                        "GroupInUse",
                                        "This would also remove " + String.join(", ", others)
                                                + " from the package's group. Nothing was changed; deploy that outside "
                                                + installed.id() + ", and remove it here")
                                .withStatus(409));
                    }
                });
    }

    /** Whether {@link #install} has failed because the scheduler does not accept the definition. */
    public static boolean isInvalid(Throwable failure) {
        return Upstream.statusOf(failure) == 422;
    }

    /** All installed packages, sorted by name and id. Fails with a {@link CosmosException}. */
    public CompletableFuture<List<Installed>> list(Caller caller) {
        return marathon.get(caller, "/v2/apps?label=" + PackageLabels.NAME)
                .thenApply(answer -> Installed.in(answer.withArrayProperty("apps")
                        .removeIf(app -> !caller.sight().sees(app.path("id").asText()))));
    }

    /** The installed package with this app id. Fails with a {@link CosmosException}. */
    public CompletableFuture<Installed> get(Caller caller, String appId) {
        String id = absolute(appId);
        return list(caller)
                .thenApply(all -> all.stream()
                        .filter(installed -> installed.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new CosmosException(CosmosError.of(
                                        "MarathonAppNotFound",
                                        "Unable to locate service with marathon appId: '" + id + "'")
                                .with("appId", id))));
    }

    /**
     * Updates an installed package to a newly rendered app or group, and returns the deployment id. It replaces
     * deployments that only change this package: the update may be the correction of one that cannot end.
     */
    public CompletableFuture<String> update(Caller caller, Installed installed, ObjectNode rendered, boolean dryRun) {
        String id = absolute(rendered.path("id").asText());
        if (!id.equals(installed.id()) || Rendering.isGroup(rendered) != installed.group()) {
            throw new CosmosException(CosmosError.of(
                            "AppIdChanged",
                            "The update would change [" + installed.id() + "] to "
                                    + (Rendering.isGroup(rendered) ? "group" : "app") + " [" + id
                                    + "]; options cannot change the name of a service")
                    .with("oldAppId", installed.id())
                    .with("newAppId", id));
        }
        String path = installed.path() + "?partialUpdate=false" + (dryRun ? "&dryRun=true" : "");
        return marathon.send(caller, "PUT", path, rendered)
                .exceptionallyCompose(failure -> Upstream.statusOf(failure) != 409
                        ? CompletableFuture.failedFuture(failure)
                        : marathon.get(caller, "/v2/deployments").thenCompose(deployments -> {
                            deployments.forEach(deployment -> refuseShared(deployment, id));
                            return marathon.send(caller, "PUT", path + "&force=true", rendered);
                        }))
                .thenApply(answer -> answer.path("deploymentId").asText());
    }

    private static void refuseShared(JsonNode deployment, String id) {
        List<String> affected = Stream.of("affectedApps", "affectedPods")
                .flatMap(field -> deployment.path(field).valueStream())
                .map(JsonNode::asText)
                .toList();
        List<String> others = affected.stream()
                .filter(app -> !(app + "/").startsWith(id + "/"))
                .toList();
        if (!others.isEmpty() && others.size() < affected.size()) {
            throw new CosmosException(CosmosError.of(
                    "MarathonBadResponse",
                    "Service [" + id + "] is locked by a deployment that also changes " + others
                            + "; wait for it, or end it with 'slipway deployment cancel --keep "
                            + deployment.path("id").asText() + "'"));
        }
    }

    /** Starts the removal of a service that has to release its resources first. */
    CompletableFuture<Void> cleanUp(CleanRemoval clean, Caller caller, JsonNode app, boolean wipe) {
        return clean.start(marathon, caller, app, wipe);
    }

    /** Deletes the other apps of a package, which would write new data, and lets one delete the data. */
    CompletableFuture<Void> wipeElsewhere(CleanRemoval clean, Caller caller, Installed installed, String keeper) {
        Map<Boolean, List<JsonNode>> apps = installed.apps().stream()
                .collect(
                        Collectors.partitioningBy(app -> app.path("id").asText().equals(keeper)));
        JsonNode last = apps.getOrDefault(true, List.of()).getFirst();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (JsonNode app : apps.getOrDefault(false, List.of())) {
            done = done.thenCompose(
                    _ -> delete(caller, new Installed(app.path("id").asText(), false, List.of(app)), true));
        }
        return done.thenCompose(_ -> cleanUp(clean, caller, last, true));
    }

    /** Deletes the app or group, if it still exists. Fails with a {@link CosmosException}. */
    CompletableFuture<Void> delete(Caller caller, Installed installed, boolean wipe) {
        String path = installed.path() + "?force=true" + (wipe ? "&wipe=true" : "");
        return marathon.send(caller, "DELETE", path, MissingNode.getInstance())
                .handle((JsonNode answer, Throwable failure) -> {
                    if (failure != null && Upstream.statusOf(failure) != 404) {
                        throw Upstream.statusOf(failure) == 0 ? rethrown(failure) : notDeleted(installed, failure);
                    }
                    return null;
                });
    }

    private static CosmosException notDeleted(Installed installed, Throwable failure) {
        return new CosmosException(
                CosmosError.of(
                                "MarathonAppDeleteError",
                                "Error while deleting marathon app [" + installed.id() + "]: " + words(failure))
                        .with("appId", installed.id()),
                failure);
    }

    private static String words(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }

    private static RuntimeException rethrown(Throwable failure) {
        return failure instanceof RuntimeException runtime ? runtime : new CompletionException(failure);
    }

    private static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
