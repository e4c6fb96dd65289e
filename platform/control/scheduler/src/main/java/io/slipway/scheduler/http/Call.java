package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.PathParameters;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Target;
import io.slipway.marathonapi.Additions;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Strictness;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** A request to the API, with the parameters in its path. HEAD is treated as GET. */
record Call(HttpRequest request, PathParameters path) {
    static final Parameter FORCE = Parameter.flag("force", "Cancel a deployment that is changing the same apps.");
    static final Parameter DRY_RUN = Parameter.flag("dryRun", "Only return the steps.");
    static final Parameter WIPE = Parameter.flag("wipe", "Delete persistent volumes, too.");
    static final Parameter EMBED =
            new Parameter("embed", "[text]", "What to add, such as apps.tasks, app.counts or lastUnusedOffers.");

    /** The app, pod or group in the path. */
    static final Target ID = Target.parameter("id");

    /** Begins a route that reads the replicated state, as far as the caller sees it. */
    static Route.Builder reading(String name, String template, String what) {
        return Route.of(name, "GET", template, Need.VIEW, what)
                .follower(Follower.READ)
                .shows(Shows.OWN);
    }

    /** Begins a route that may start a deployment. */
    static Route.Builder deploying(String name, String method, String template, String what) {
        return Route.of(name, method, template, Need.CHANGE, what)
                .query(FORCE, DRY_RUN)
                .returns(200, "Started");
    }

    static <A> Routes.Action<A> to(BiFunction<A, Call, CompletableFuture<HttpResponse>> handler) {
        return (api, request, path) -> handler.apply(api, new Call(request, path));
    }

    /** The app, pod or group in the path. */
    PathId id() {
        return PathId.parse("/" + path.get("id"));
    }

    /** @throws ApiError 400 if it is not JSON */
    JsonNode body() {
        return body(new AppRequests());
    }

    /** The body, of which {@code requests} notes the repeated fields. */
    JsonNode body(AppRequests requests) {
        return requests.read(ParsedBody.take(request, AppRequests.Parsed.class, AppRequests.Parsed::of));
    }

    /** A response, without Slipway's additions if the client fails on them. */
    HttpResponse.Full json(int status, MarathonFields shape, JsonNode body) {
        if (client() == Additions.Client.STRICT) {
            List<String> warnings = shape.retainIn(body);
            return Answers.json(status, body).withWarnings(warnings);
        }
        return Answers.json(status, body);
    }

    Additions.Client client() {
        return Additions.Client.of(request.headers()::first);
    }

    /** What the request keeps of the present definitions. */
    Additions additions(SchedulerApi scheduler) {
        return new Additions(client(), scheduler.snapshot().root());
    }

    /** The present state, as far as the caller sees it. */
    Snapshot seen(SchedulerApi scheduler) {
        return scheduler.snapshot().within(Sight.of(request));
    }

    boolean flag(String name, boolean otherwise) {
        return request.query().flag(name, otherwise);
    }

    /** Which warnings refuse the request, as its header says. */
    Strictness refuses(Strictness otherwise) {
        return Strictness.of(request.headers()::first, otherwise);
    }

    SchedulerApi.Options options() {
        return options(false);
    }

    /** @param force the default of the {@code force} parameter */
    SchedulerApi.Options options(boolean force) {
        ChangeReview review = request.attached(ChangeReview.class).orElse(ChangeReview.NONE);
        return new SchedulerApi.Options(
                flag("force", force), flag("dryRun", false), IdempotencyKey.of(request), review);
    }

    /** @throws ApiError 422 if the version in the path is not a valid time */
    Instant time() {
        try {
            return Timestamps.parse(path.get("time"));
        } catch (IllegalArgumentException e) {
            throw ApiError.unprocessable(String.valueOf(e.getMessage()));
        }
    }
}
