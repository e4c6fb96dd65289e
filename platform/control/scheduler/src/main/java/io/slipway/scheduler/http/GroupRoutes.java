package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupJson;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v2/groups}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 groups</a>
 */
final class GroupRoutes {
    private static final String GROUP = "/v2/groups/{id...?}";

    static final Routes<GroupRoutes> ROUTES = Routes.of(
            Call.reading("getGroup", GROUP, "Returns a group; an empty id is the root.")
                    .query(Call.EMBED)
                    .returns(200, "Group")
                    .by(Call.to((api, call) ->
                            show(call, api.scheduler.snapshot(), find(call.seen(api.scheduler), call.id())))),
            Call.deploying("createGroup", "POST", GROUP, "Creates a group.")
                    .about(BodyTargets::group)
                    .reads("Group")
                    .returns(201, "Started")
                    .by(Call.to((api, call) -> api.update(call, call.id(), true))),
            Call.deploying("putGroup", "PUT", GROUP, "Replaces, scales or rolls back a group.")
                    .about(BodyTargets::group)
                    .reads("Group")
                    .by(Call.to((api, call) -> api.update(call, call.id(), false))),
            Route.of("patchGroup", "PATCH", GROUP, Need.OPERATE, "Sets whether a top-level group enforces its role.")
                    .reads("enforceRole:flag")
                    .returns(200, "object")
                    .by(Call.to((api, call) -> api.enforceRole(call, call.id()))),
            Call.deploying("deleteGroup", "DELETE", GROUP, "Stops and deletes a group.")
                    .about(Call.ID)
                    .query(Call.WIPE)
                    .by(Call.to((api, call) -> api.scheduler
                            .deleteGroup(call.id(), call.flag("wipe", false), ExpectedVersion.options(call, call.id()))
                            .thenApply(deployment -> Answers.deployment(200, deployment)))),
            Call.reading("listGroupApps", GROUP + "/apps", "Lists the apps in a group and below it.")
                    .query(Call.EMBED)
                    .returns(200, "[App]")
                    .by(Call.to((api, call) -> api.apps(call, call.id()))),
            Call.reading("listGroupVersions", GROUP + "/versions", "Lists the versions of a group.")
                    .returns(200, "[text]")
                    .by(Call.to((api, call) -> api.versions(call, call.id()))),
            Call.reading("getGroupVersion", GROUP + "/versions/{time}", "Returns a version of a group.")
                    .returns(200, "Group")
                    .by(Call.to((api, call) -> api.version(call, call.id(), call.time()))));

    private final SchedulerApi scheduler;

    GroupRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    private static Group find(Snapshot snapshot, PathId id) {
        return snapshot.root().group(id).orElseThrow(() -> ApiError.unknownGroup(id));
    }

    private static CompletableFuture<HttpResponse> show(Call call, Snapshot snapshot, Group group) {
        List<String> embed = call.request().query().all("embed");
        boolean groups = embed.isEmpty() || embed.contains("group.groups");
        boolean apps = embed.isEmpty() || embed.stream().anyMatch(name -> name.startsWith("group.apps"));
        Embeds embeds = Embeds.of(call.request());
        return AppRoutes.done(ExpectedVersion.tagged(
                call.json(200, MarathonFields.GROUP, write(group, new AppInfoJson(snapshot), embeds, groups, apps)),
                group.version()));
    }

    private static ObjectNode write(Group group, AppInfoJson info, Embeds embeds, boolean groups, boolean apps) {
        ObjectNode json = Json.object().put("id", group.id().toString());
        ArrayNode ownApps = json.putArray("apps");
        if (apps) {
            group.apps().values().forEach(app -> ownApps.add(info.write(app, embeds)));
        }
        ArrayNode ownGroups = json.putArray("groups");
        if (groups) {
            group.groups().values().forEach(child -> ownGroups.add(write(child, info, embeds, true, apps)));
        }
        ArrayNode pods = json.putArray("pods");
        group.pods().values().forEach(pod -> pods.add(PodJson.write(pod)));
        GroupJson.writeFrame(json, group);
        return json;
    }

    private CompletableFuture<HttpResponse> apps(Call call, PathId id) {
        Snapshot snapshot = call.seen(scheduler);
        AppInfoJson info = new AppInfoJson(snapshot);
        Embeds embeds = Embeds.of(call.request()).inList();
        ArrayNode apps = JsonNodeFactory.instance.arrayNode();
        find(snapshot, id).allApps().values().forEach(app -> apps.add(info.write(app, embeds)));
        return AppRoutes.done(call.json(200, MarathonFields.APP, apps));
    }

    private CompletableFuture<HttpResponse> versions(Call call, PathId group) {
        Snapshot snapshot = call.seen(scheduler);
        List<Instant> versions = snapshot.groupVersions(group);
        if (versions.isEmpty()) {
            find(snapshot, group);
        }
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        versions.forEach(version -> list.add(Timestamps.format(version)));
        return AppRoutes.done(Answers.json(200, list));
    }

    private CompletableFuture<HttpResponse> version(Call call, PathId group, Instant version) {
        Snapshot snapshot = call.seen(scheduler);
        Group found = snapshot.groupAt(group, version).orElseThrow(() -> ApiError.unknownGroupVersion(group, version));
        return show(call, snapshot, found);
    }

    private CompletableFuture<HttpResponse> update(Call call, PathId path, boolean create) {
        AppRequests requests = new AppRequests(call.additions(scheduler));
        JsonNode body = call.body(requests);
        PathId id = target(path, body, create);
        GroupUpdate update = requests.group(body, id);
        Warnings warnings = Warnings.of(requests, update, scheduler.snapshot().root());
        return scheduler
                .updateGroup(update, create, ExpectedVersion.options(call, id).with(warnings.checks(call)))
                .thenApply(deployment -> {
                    HttpResponse.Full response = Answers.deployment(create ? 201 : 200, deployment);
                    if (create && deployment.id() != null) {
                        response = Answers.with(response, "Location", id.toString());
                    }
                    return warnings.on(response, deployment);
                });
    }

    /** With POST, the group is in the path, in the body, or in both; then the body's group must be below the path's. */
    private static PathId target(PathId path, JsonNode body, boolean create) {
        String given = body.path("id").asText("");
        if (given.isEmpty()) {
            return path;
        }
        PathId id = PathId.parse(given);
        if (create) {
            return id.resolve(path);
        }
        if (path.isRoot()) {
            return id.resolve(PathId.ROOT);
        }
        if (!id.resolve(path.parent()).equals(path) && !id.resolve(PathId.ROOT).equals(path)) {
            throw ValidationFailure.notValid("/id", "'" + given + "' is not the group of the path, '" + path + "'");
        }
        return path;
    }

    private CompletableFuture<HttpResponse> enforceRole(Call call, PathId group) {
        JsonNode value = call.body().path("enforceRole");
        if (!value.isBoolean()) {
            throw ValidationFailure.wrongShape(List.of(new ValidationFailure.Violation(
                    "/enforceRole", value.isMissingNode() ? "error.path.missing" : "error.expected.jsboolean")));
        }
        if (group.segments().size() != 1) {
            throw ApiError.unprocessable(
                    "enforceRole can only be set on a top-level group, and '" + group + "' is none");
        }
        return scheduler.enforceRole(group, value.booleanValue()).thenApply(_ -> Answers.json(200, Json.object()));
    }
}
