package io.slipway.scheduler.http;

import io.slipway.client.Release;
import io.slipway.client.ReleasePlan;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Target;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.Strictness;
import io.slipway.runtime.codes.Warning;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Steering;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /slipway/v1/releases}: an API of Slipway's own, with the errors of Marathon's. */
final class ReleaseRoutes {
    static final String RESOURCE = "/slipway/v1/releases";
    private static final String ONE = RESOURCE + "/{id}";
    private static final Target RELEASE = Target.underWay("release");
    private static final Parameter STEP = Parameter.whole("step", "The answer is 409 at another step than this.");
    private static final List<Parameter> CHOICES = List.of(
            Parameter.text("onNewCommit", "With replace or keep, what a new commit alone does to tasks."),
            Parameter.flag("moveHosts", "Accept hosts that other apps have; they move when those give them up."),
            Parameter.text(
                    "absent", "The apps that have left its files, with commas. Their data must not stay behind."),
            Parameter.flag("removes", "These apps are removed afterwards, so their hosts and names count as free."));

    static final Routes<ReleaseRoutes> ROUTES = Routes.of(
            Call.reading("listReleases", RESOURCE, "Lists the releases under way and the last ones, newest first.")
                    .returns(200, Release.Listing.class)
                    .by(Call.to(ReleaseRoutes::list)),
            Call.deploying("createRelease", "POST", RESOURCE, "Starts a release of apps and pods.")
                    .about(BodyTargets::release)
                    .query(CHOICES.toArray(Parameter[]::new))
                    .reads("NewRelease")
                    .returns(201, Release.class)
                    .returns(200, ReleasePlan.class)
                    .by(Call.to(ReleaseRoutes::create)),
            Route.of("planRelease", "POST", RESOURCE + "/plan", Need.PLAN, "Returns what a release would change.")
                    .sharesPath()
                    .about(BodyTargets::release)
                    .query(CHOICES.toArray(Parameter[]::new))
                    .reads("NewRelease")
                    .returns(200, ReleasePlan.class)
                    .by(Call.to(ReleaseRoutes::plan)),
            Call.reading("getRelease", ONE, "Returns a release.")
                    .returns(200, Release.class)
                    .by(Call.to((api, call) -> AppRoutes.done(api.answer(call.seen(api.scheduler), 200, id(call))))),
            Route.of("abortRelease", "POST", ONE + "/abort", Need.CHANGE, "Stops a release and rolls it back.")
                    .about(RELEASE)
                    .query(Parameter.flag("rollback", "With false, all instances stay as they are."))
                    .returns(200, Release.class)
                    .by(Call.to((api, call) -> api.scheduler
                            .abortRelease(id(call), call.flag("rollback", true), call.options())
                            .thenApply(done -> api.answer(200, id(call))))),
            Route.of("promoteRelease", "POST", ONE + "/promote", Need.CHANGE, "Ends the present step of a release.")
                    .about(RELEASE)
                    .query(STEP, Parameter.flag("full", "End all steps."))
                    .returns(200, Release.class)
                    .by(Call.to((api, call) ->
                            api.steer(call, call.flag("full", false) ? Steering.PROMOTE_FULLY : Steering.PROMOTE))),
            Route.of("holdRelease", "POST", ONE + "/hold", Need.CHANGE, "Keeps a release at its present weight.")
                    .about(RELEASE)
                    .query(STEP)
                    .returns(200, Release.class)
                    .by(Call.to((api, call) -> api.steer(call, Steering.HOLD))),
            Call.deploying("retryRelease", "POST", ONE + "/retry", "Releases the versions of a failed release again.")
                    .about(RELEASE)
                    .returns(201, Release.class)
                    .returns(200, ReleasePlan.class)
                    .by(Call.to((api, call) -> api.scheduler
                            .retryRelease(id(call), call.options().with(Checks.of(level(call))))
                            .thenApply(api::answer))));

    private final SchedulerApi scheduler;

    ReleaseRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    private CompletableFuture<HttpResponse> list(Call call) {
        List<Release> all = new ArrayList<>();
        Snapshot seen = call.seen(scheduler);
        seen.releases()
                .forEach(release -> all.add(ReleaseResponses.of(seen, release, _ -> List.of(), Optional.empty())));
        Collections.reverse(all);
        return AppRoutes.done(json(200, new Release.Listing(all)));
    }

    private CompletableFuture<HttpResponse> create(Call call) {
        return release(
                call,
                (wanted, checks) -> scheduler.release(
                        wanted, ExpectedVersion.options(call, wanted.ids()).with(checks)));
    }

    private CompletableFuture<HttpResponse> plan(Call call) {
        return release(
                call,
                (wanted, checks) -> scheduler.planRelease(wanted, call.options().review(), checks));
    }

    private CompletableFuture<HttpResponse> release(
            Call call, BiFunction<ReleaseRequest, Checks, CompletableFuture<SchedulerApi.StartedRelease>> start) {
        AppRequests requests = new AppRequests(call.additions(scheduler));
        ReleaseRequest wanted =
                requests.release(call.body(requests), UnsupportedPods::check).with(choices(call));
        Unsupported.check(wanted.jobs().stream().map(ReleaseJob::given).toList());
        Set<PathId> leaving = call.flag("removes", false) ? wanted.choices().absent() : Set.of();
        Group root = Checks.without(leaving, scheduler.snapshot().root());
        Warnings warnings = Warnings.of(requests, wanted.apps(), root).and(wanted.pods(), root);
        return start.apply(wanted, warnings.checks(level(call), leaving))
                .thenApply(started ->
                        warnings.on(answer(started, warnings.with(started.deployment())), started.deployment()));
    }

    /** Only a dry run can ask for less than the default. */
    private static Strictness level(Call call) {
        Strictness asked = call.refuses(Strictness.HARMFUL);
        return !asked.refusesHarm() && !call.flag("dryRun", false) ? Strictness.HARMFUL : asked;
    }

    private static ReleaseRequest.Choices choices(Call call) {
        Set<PathId> absent = Stream.of(
                        call.request().query().first("absent").orElse("").split(","))
                .filter(id -> !id.isEmpty())
                .map(PathId::absolute)
                .collect(Collectors.toSet());
        return new ReleaseRequest.Choices(onNewCommit(call), absent, call.flag("moveHosts", false));
    }

    private static ReleaseRequest.OnNewCommit onNewCommit(Call call) {
        String text = call.request().query().first("onNewCommit").orElse("auto");
        return Stream.of(ReleaseRequest.OnNewCommit.values())
                .filter(choice -> choice.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new ApiError(
                        400, "The parameter onNewCommit is '" + text + "'; expected auto, replace or keep."));
    }

    HttpResponse.Full answer(SchedulerApi.StartedRelease started) {
        return answer(started, List.of());
    }

    /** @param ofFields the warnings that are also in header fields */
    private HttpResponse.Full answer(SchedulerApi.StartedRelease started, List<Warning> ofFields) {
        ReleasePlan plan = ReleaseResponses.plan(started, ofFields);
        String id = started.release();
        return id == null
                ? json(200, plan)
                : Answers.with(
                        json(201, find(scheduler.snapshot(), id, Optional.of(plan))), "Location", RESOURCE + "/" + id);
    }

    private static String id(Call call) {
        return call.path().get("id");
    }

    private CompletableFuture<HttpResponse> steer(Call call, Steering steering) {
        return scheduler
                .steerRelease(id(call), steering, step(call), call.options())
                .thenApply(done -> answer(200, id(call)));
    }

    private static OptionalInt step(Call call) {
        Optional<String> step = call.request().query().first("step");
        if (step.filter(text -> !text.matches("\\d{1,4}")).isPresent()) {
            throw new ApiError(400, "The parameter step is '" + step.get() + "'; expected the number of a step.");
        }
        return step.stream().mapToInt(Integer::parseInt).findFirst();
    }

    private HttpResponse.Full answer(int status, String id) {
        return answer(scheduler.snapshot(), status, id);
    }

    private HttpResponse.Full answer(Snapshot snapshot, int status, String id) {
        return json(status, find(snapshot, id, Optional.empty()));
    }

    private Release find(Snapshot snapshot, String id, Optional<ReleasePlan> plan) {
        return snapshot.releases().stream()
                .filter(release -> release.id().equals(id))
                .findFirst()
                .map(release -> ReleaseResponses.of(snapshot, release, scheduler::urls, plan))
                .orElseThrow(() -> ApiError.unknownRelease(id));
    }

    private static HttpResponse.Full json(int status, Object body) {
        return HttpResponse.json(status, JsonCodec.PLAIN.bytes(body));
    }
}
