package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppRequests.Kind;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * {@code /v2/apps}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 apps</a>
 */
final class AppRoutes {
    private static final String APPS = "/v2/apps";
    static final String APP = APPS + "/{id...}";
    static final String BELOW = APPS + "/{id...?}/*";
    private static final Parameter PARTIAL =
            Parameter.flag("partialUpdate", "Keep the fields that the body does not have.");
    private static final Parameter INDEX = Parameter.whole("index", "The number of the instance, from 0.");

    static final Routes<AppRoutes> ROUTES = Routes.of(
            Call.reading("listApps", APPS, "Lists the apps.")
                    .query(
                            Call.EMBED,
                            Parameter.text("label", "A selector of labels, such as tier==web."),
                            Parameter.text("cmd", "A part of the command."),
                            Parameter.text("id", "A part of the id."))
                    .returns(200, "apps:[App]")
                    .by(Call.to(AppRoutes::list)),
            Call.deploying("createApp", "POST", APPS, "Creates an app.")
                    .about(BodyTargets::definitions)
                    .reads("App")
                    .returns(201, "App")
                    .by(Call.to(AppRoutes::create)),
            Call.deploying("putApps", "PUT", APPS, "Creates or changes several apps in one deployment.")
                    .about(BodyTargets::definitions)
                    .query(PARTIAL)
                    .reads("[App]")
                    .by(Call.to((api, call) -> api.updateMany(call, mode(call)))),
            Call.deploying("patchApps", "PATCH", APPS, "Changes fields of several apps.")
                    .about(BodyTargets::definitions)
                    .reads("[App]")
                    .by(Call.to((api, call) -> api.updateMany(call, AppMode.PATCH))),
            Call.reading("getApp", APP, "Returns an app with its tasks.")
                    .query(Call.EMBED)
                    .returns(200, "app:App")
                    .by(Call.to((api, call) -> api.show(call, call.id()))),
            Call.deploying("putApp", "PUT", APP, "Creates or changes an app; a body with only a version rolls it back.")
                    .about(Call.ID)
                    .query(PARTIAL)
                    .reads("App")
                    .returns(201, "Started")
                    .by(Call.to((api, call) -> api.update(call, call.id(), mode(call)))),
            Call.deploying("patchApp", "PATCH", APP, "Changes fields of an app.")
                    .about(Call.ID)
                    .reads("App")
                    .by(Call.to((api, call) -> api.update(call, call.id(), AppMode.PATCH))),
            Call.deploying("deleteApp", "DELETE", APP, "Stops and deletes an app.")
                    .about(Call.ID)
                    .query(Call.WIPE)
                    .by(Call.to((api, call) -> api.delete(call, call.id()))),
            Call.reading("listAppsBelow", BELOW, "Lists the apps in a group and below it.")
                    .query(Call.EMBED)
                    .returns(200, "{[App]}")
                    .by(Call.to(AppRoutes::below)),
            Call.deploying("restartApp", "POST", APP + "/restart", "Replaces all tasks of an app.")
                    .about(Call.ID)
                    .by(Call.to(AppRoutes::restart)),
            Route.of("pauseInstance", "POST", APP + "/pause", Need.CHANGE, "Pauses an instance of an app.")
                    .sharesPath()
                    .about(Call.ID)
                    .query(INDEX)
                    .returns(200, "paused:flag changed:flag")
                    .by(Call.to((api, call) -> api.pause(call, call.id(), true))),
            Route.of("resumeInstance", "POST", APP + "/resume", Need.CHANGE, "Resumes a paused instance.")
                    .sharesPath()
                    .about(Call.ID)
                    .query(INDEX)
                    .returns(200, "paused:flag changed:flag")
                    .by(Call.to((api, call) -> api.pause(call, call.id(), false))),
            Call.reading("listAppVersions", APP + "/versions", "Lists the versions of an app.")
                    .returns(200, "versions:[text]")
                    .by(Call.to((api, call) -> api.versions(call, call.id()))),
            Call.reading("getAppVersion", APP + "/versions/{time}", "Returns a version of an app.")
                    .returns(200, "App")
                    .by(Call.to((api, call) -> api.version(call, call.id(), call.time()))));

    private final SchedulerApi scheduler;
    private final Announcements announcements;

    AppRoutes(SchedulerApi scheduler, Announcements announcements) {
        this.scheduler = scheduler;
        this.announcements = announcements;
    }

    private static AppMode mode(Call call) {
        return call.flag("partialUpdate", true) ? AppMode.PUT_PARTIAL : AppMode.PUT_WHOLE;
    }

    private CompletableFuture<HttpResponse> list(Call call) {
        Snapshot snapshot = call.seen(scheduler);
        Predicate<AppDefinition> wanted = filter(call);
        Embeds embeds = Embeds.of(call.request()).inList();
        AppInfoJson info = new AppInfoJson(snapshot);
        ObjectNode body = Json.object();
        ArrayNode apps = body.putArray("apps");
        snapshot.root().allApps().values().stream().filter(wanted).forEach(app -> apps.add(info.write(app, embeds)));
        return done(call.json(200, MarathonFields.ENVELOPE, body));
    }

    private static Predicate<AppDefinition> filter(Call call) {
        Predicate<AppDefinition> wanted = app -> true;
        String cmd = call.request().query().first("cmd").orElse("").toLowerCase(Locale.ROOT);
        if (!cmd.isEmpty()) {
            wanted = wanted.and(app ->
                    app.cmd() != null && app.cmd().toLowerCase(Locale.ROOT).contains(cmd));
        }
        String id = call.request().query().first("id").orElse("").toLowerCase(Locale.ROOT);
        if (!id.isEmpty()) {
            wanted = wanted.and(app -> app.id().toString().contains(id));
        }
        String label = call.request().query().first("label").orElse("");
        if (!label.isEmpty()) {
            Predicate<Map<String, String>> selector = LabelSelector.parse(label);
            wanted = wanted.and(app -> selector.test(app.labels()));
        }
        return wanted;
    }

    private CompletableFuture<HttpResponse> show(Call call, PathId id) {
        Snapshot snapshot = scheduler.snapshot();
        AppDefinition app = snapshot.root().app(id).orElseThrow(() -> ApiError.unknownApp(id));
        ObjectNode body = Json.object();
        ObjectNode json =
                new AppInfoJson(snapshot).write(app, Embeds.of(call.request()).single());
        body.set("app", Sight.of(call.request()).sees(id.toString()) ? json : AppOutline.of(json));
        return done(ExpectedVersion.tagged(call.json(200, MarathonFields.ENVELOPE, body), app.version()));
    }

    private CompletableFuture<HttpResponse> below(Call call) {
        Snapshot snapshot = call.seen(scheduler);
        PathId id = call.id();
        Embeds embeds = Embeds.of(call.request()).inList();
        AppInfoJson info = new AppInfoJson(snapshot);
        ObjectNode body = Json.object();
        ArrayNode apps = body.putArray("*");
        snapshot.root()
                .group(id)
                .orElseThrow(() -> ApiError.unknownGroup(id))
                .allApps()
                .values()
                .forEach(app -> apps.add(info.write(app, embeds)));
        return done(call.json(200, MarathonFields.ENVELOPE, body));
    }

    private CompletableFuture<HttpResponse> create(Call call) {
        AppRequests requests = new AppRequests(call.additions(scheduler));
        AppUpdate update = requests.app(call.body(requests), null, Kind.WHOLE);
        Warnings warnings =
                Warnings.of(requests, List.of(update), scheduler.snapshot().root());
        return scheduler
                .updateApps(List.of(update), AppMode.CREATE, call.options().with(warnings.checks(call)))
                .thenApply(deployment -> {
                    if (deployment.id() == null) {
                        return warnings.on(Answers.deployment(200, deployment), deployment);
                    }
                    Snapshot snapshot = scheduler.snapshot();
                    HttpResponse.Full response = created(call, snapshot, update.id(), deployment);
                    announcements.posted(call.request(), snapshot, List.of(update.id()));
                    return warnings.on(response, deployment);
                });
    }

    /** The app as it was when it was created: without tasks, whatever has happened since. */
    private static HttpResponse.Full created(Call call, Snapshot snapshot, PathId id, Deployment deployment) {
        AppDefinition app = snapshot.appAt(id, deployment.version())
                .or(() -> snapshot.root().app(id))
                .orElseThrow(() -> ApiError.unknownApp(id));
        ObjectNode body = AppJson.write(app)
                .put("tasksStaged", 0)
                .put("tasksRunning", 0)
                .put("tasksHealthy", 0)
                .put("tasksUnhealthy", 0);
        body.putArray("deployments").addObject().put("id", deployment.id());
        HttpResponse.Full response = Answers.with(call.json(201, MarathonFields.APP, body), "Location", id.toString());
        return Answers.with(response, "Marathon-Deployment-Id", String.valueOf(deployment.id()));
    }

    private CompletableFuture<HttpResponse> updateMany(Call call, AppMode mode) {
        AppRequests requests = new AppRequests(call.additions(scheduler));
        Kind kind = mode == AppMode.PUT_WHOLE ? Kind.WHOLE : Kind.PARTIAL;
        List<AppUpdate> updates = requests.apps(call.body(requests), kind);
        Warnings warnings = Warnings.of(requests, updates, scheduler.snapshot().root(), kind);
        return scheduler
                .updateApps(updates, mode, call.options().with(warnings.checks(call)))
                .thenApply(deployment -> {
                    List<PathId> ids = updates.stream().map(AppUpdate::id).toList();
                    return changed(call, warnings, ids, deployment, 200);
                });
    }

    private CompletableFuture<HttpResponse> update(Call call, PathId app, AppMode mode) {
        AppRequests requests = new AppRequests(call.additions(scheduler));
        Kind kind = mode == AppMode.PUT_WHOLE ? Kind.WHOLE : Kind.PARTIAL;
        AppUpdate update = requests.app(call.body(requests), app, kind);
        Warnings warnings =
                Warnings.of(requests, List.of(update), scheduler.snapshot().root(), kind);
        return scheduler
                .updateApps(
                        List.of(update),
                        mode,
                        ExpectedVersion.options(call, app).with(warnings.checks(call)))
                .thenApply(deployment -> {
                    boolean created = deployment.created().contains(app);
                    HttpResponse.Full response = changed(call, warnings, List.of(app), deployment, created ? 201 : 200);
                    return created && deployment.id() != null
                            ? Answers.with(response, "Location", app.toString())
                            : response;
                });
    }

    private HttpResponse.Full changed(
            Call call, Warnings warnings, List<PathId> apps, Deployment deployment, int status) {
        HttpResponse.Full response = Answers.deployment(status, deployment);
        if (deployment.id() == null) {
            return warnings.on(response, deployment);
        }
        announcements.posted(call.request(), scheduler.snapshot(), apps);
        return warnings.on(response, deployment);
    }

    private CompletableFuture<HttpResponse> delete(Call call, PathId app) {
        return scheduler
                .deleteApp(
                        app, call.flag("wipe", false), ExpectedVersion.checked(call, List.of(app), call.options(true)))
                .thenApply(deployment -> Answers.deployment(200, deployment));
    }

    private CompletableFuture<HttpResponse> restart(Call call) {
        return scheduler
                .restartApp(call.id(), call.options())
                .thenApply(deployment -> Answers.deployment(200, deployment));
    }

    /** {@code POST /v2/apps/{id}/pause?index=1} and {@code resume}; an extension of Slipway. */
    private CompletableFuture<HttpResponse> pause(Call call, PathId app, boolean pause) {
        String index = call.request().query().first("index").orElse("");
        if (!index.matches("\\d{1,6}")) {
            throw ApiError.badRequest(
                    "The index of the instance is '" + index + "', expected a number, such as ?index=0");
        }
        return scheduler
                .pause(app, Integer.parseInt(index), pause, call.options())
                .thenApply(changed ->
                        Answers.json(200, Json.object().put("paused", pause).put("changed", changed)));
    }

    private CompletableFuture<HttpResponse> versions(Call call, PathId app) {
        List<Instant> versions = call.seen(scheduler).appVersions(app);
        if (versions.isEmpty()) {
            throw ApiError.unknownApp(app);
        }
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("versions");
        versions.forEach(version -> list.add(Timestamps.format(version)));
        return done(Answers.json(200, body));
    }

    private CompletableFuture<HttpResponse> version(Call call, PathId app, Instant version) {
        AppDefinition found =
                call.seen(scheduler).appAt(app, version).orElseThrow(() -> ApiError.unknownVersion(app, version));
        return done(call.json(200, MarathonFields.APP, AppJson.write(found)));
    }

    static CompletableFuture<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
