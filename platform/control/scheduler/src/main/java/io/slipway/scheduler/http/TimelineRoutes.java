package io.slipway.scheduler.http;

import io.slipway.client.Groups;
import io.slipway.client.Release;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.timeline.GroupTimeline;
import java.util.concurrent.CompletableFuture;

/** The history of a group as a whole, and the rollbacks of groups, apps and pods. */
record TimelineRoutes(SchedulerApi scheduler) {
    static final String RESOURCE = "/slipway/v1/groups";
    static final String WORKLOADS = "/slipway/v1/workloads";
    private static final String ONE = WORKLOADS + "/{id...}/rollback";
    private static final String GROUP = RESOURCE + "/{id...}";
    private static final Parameter TO = Parameter.text("to", "A version, or its beginning.");
    private static final Parameter WITHOUT_DATA =
            Parameter.flag("withoutData", "Also go back to a version that lacks a volume.");

    static final Routes<TimelineRoutes> ROUTES = Routes.of(
            Route.of(
                            "getGroupChanges",
                            "GET",
                            GROUP + "/history",
                            Need.VIEW,
                            "Lists the changes of a group, newest first.")
                    .shows(Shows.OWN)
                    .returns(200, Groups.Versions.class)
                    .by(Call.to((api, call) ->
                            api.timeline(call).thenApplyAsync(line -> json(new Groups.Versions(line.versions()))))),
            Route.of("planGroupRollback", "GET", GROUP + "/rollback", Need.VIEW, "Says what a rollback would change.")
                    .shows(Shows.OWN)
                    .query(TO, WITHOUT_DATA)
                    .returns(200, Groups.Rollback.class)
                    .by(Call.to(TimelineRoutes::plan)),
            Route.of(
                            "rollBackGroup",
                            "POST",
                            GROUP + "/rollback",
                            Need.CHANGE,
                            "Releases an earlier version of a group.")
                    .about(Call.ID)
                    .query(TO, WITHOUT_DATA, Call.FORCE)
                    .returns(201, Release.class)
                    .by(Call.to(TimelineRoutes::rollBack)),
            Route.of("planRollback", "GET", ONE, Need.VIEW, "Says what the rollback of an app or pod would change.")
                    .shows(Shows.OWN)
                    .query(TO, WITHOUT_DATA)
                    .returns(200, Groups.Rollback.class)
                    .by(Call.to(TimelineRoutes::plan)),
            Route.of("rollBack", "POST", ONE, Need.CHANGE, "Releases an earlier version of an app or pod.")
                    .about(Call.ID)
                    .query(TO, WITHOUT_DATA, Call.FORCE)
                    .returns(201, Release.class)
                    .by(Call.to(TimelineRoutes::rollBack)));

    private CompletableFuture<GroupTimeline> timeline(Call call) {
        boolean single = !call.request().path().matches("/+slipway/+v1/+groups/.*");
        ApiError unknown = single
                ? new ApiError(404, "There is no app or pod " + call.id() + ".")
                : ApiError.unknownGroup(call.id());
        if (call.id().isRoot()
                || !Sight.of(call.request()).sees(call.id().toString())
                || scheduler.snapshot().root().runSpec(call.id()).isPresent() != single) {
            throw unknown;
        }
        return scheduler.timeline(call.id());
    }

    private static Groups.Rollback rollback(GroupTimeline line, Call call) {
        return line.rollback(to(call), call.flag("withoutData", false));
    }

    private CompletableFuture<HttpResponse> plan(Call call) {
        return timeline(call).thenApplyAsync(line -> json(rollback(line, call)));
    }

    /** The version is required, because a repeated request would otherwise go back twice. */
    private CompletableFuture<HttpResponse> rollBack(Call call) {
        if (to(call).isEmpty()) {
            throw ApiError.badRequest("The parameter 'to' is missing. GET of this path names the previous version.");
        }
        return timeline(call)
                .thenCompose(line -> scheduler.release(
                        new AppRequests()
                                .release(Json.object()
                                        .set(
                                                "apps",
                                                Json.parse(JsonCodec.PLAIN.bytes(
                                                        rollback(line, call).apps())))),
                        call.options()))
                .thenApply(started -> new ReleaseRoutes(scheduler).answer(started));
    }

    private static String to(Call call) {
        return call.request().query().first("to").orElse("");
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }
}
