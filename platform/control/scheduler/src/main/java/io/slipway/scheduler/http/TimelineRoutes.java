package io.slipway.scheduler.http;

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
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code /slipway/v1/groups}: the history and the rollback of a group as a whole. */
record TimelineRoutes(SchedulerApi scheduler) {
    static final String RESOURCE = "/slipway/v1/groups";
    private static final String GROUP = RESOURCE + "/{id...}";
    private static final Parameter TO = Parameter.text("to", "A version of the group, or its beginning.");

    static final Routes<TimelineRoutes> ROUTES = Routes.of(
            Route.of(
                            "getGroupChanges",
                            "GET",
                            GROUP + "/history",
                            Need.VIEW,
                            "Lists the changes of a group, newest first.")
                    .shows(Shows.OWN)
                    .returns(200, GroupVersions.class)
                    .by(Call.to((api, call) ->
                            api.timeline(call).thenApplyAsync(line -> json(new GroupVersions(line.versions()))))),
            Route.of("planGroupRollback", "GET", GROUP + "/rollback", Need.VIEW, "Says what a rollback would change.")
                    .shows(Shows.OWN)
                    .query(TO)
                    .returns(200, GroupTimeline.GroupRollback.class)
                    .by(Call.to(
                            (api, call) -> api.timeline(call).thenApplyAsync(line -> json(line.rollback(to(call)))))),
            Route.of(
                            "rollBackGroup",
                            "POST",
                            GROUP + "/rollback",
                            Need.CHANGE,
                            "Releases an earlier version of a group.")
                    .about(Call.ID)
                    .query(TO, Call.FORCE)
                    .returns(201, ReleaseView.class)
                    .by(Call.to(TimelineRoutes::rollBack)));

    private record GroupVersions(List<GroupTimeline.GroupVersion> versions) {}

    private CompletableFuture<GroupTimeline> timeline(Call call) {
        if (call.id().isRoot() || !Sight.of(call.request()).sees(call.id().toString())) {
            throw ApiError.unknownGroup(call.id());
        }
        return scheduler.timeline(call.id());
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
                                        .set("apps", line.rollback(to(call)).apps())),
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
