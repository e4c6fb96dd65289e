package io.slipway.overview.capacity;

import io.slipway.client.Capacity;
import io.slipway.client.Capacity.Fit;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.jobs.state.JobsState;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.Prospect;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.Fleet;
import io.slipway.replication.NotLeadingException;
import io.slipway.scheduler.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * {@code /slipway/v1/capacity}; see {@code docs/cluster/quota.md}. Thread-safe; nothing is worked out on a loop.
 */
public final class CapacityApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/capacity";

    private static final Parameter WITHIN = Parameter.text("path", "An app, pod or group. Without it, all.");

    private static final Routes<CapacityApi> ROUTES = Routes.of(
            Route.of("getCapacity", "GET", PATH, Need.VIEW, "Returns what is booked and used.")
                    .shows(Shows.OWN)
                    .query(
                            Parameter.whole("observed", "For how many seconds a task must have been measured."),
                            Parameter.text("without", "The node whose loss is worked out."))
                    .returns(200, Capacity.Report.class)
                    .by((api, request, path) -> api.report(request).thenApply(CapacityApi::json)),
            Route.of("checkFit", "POST", PATH + "/fit", Need.VIEW, "Says whether a definition fits; changes nothing.")
                    .shows(Shows.OWN)
                    .query(Parameter.flag("staged", "Count old and new instances, as in a blue-green release."))
                    .reads("App|Pod|Group|Job")
                    .returns(200, Capacity.Forecast.class)
                    .by((api, request, path) -> api.fit(request)),
            Route.of("getSpread", "GET", PATH + "/spread", Need.VIEW, "Lists the apps that are not spread evenly.")
                    .shows(Shows.OWN)
                    .query(WITHIN)
                    .returns(200, Capacity.Spread.class)
                    .by((api, request, path) -> api.spread(request, false)),
            Route.of("rebalance", "POST", PATH + "/spread", Need.CHANGE, "Begins to spread apps evenly.")
                    .about((request, path) -> List.of(within(request).toString()))
                    .query(WITHIN)
                    .returns(200, Capacity.Spread.class)
                    .by((api, request, path) -> api.spread(request, true)),
            Route.of("setRebalancing", "PUT", PATH + "/spread", Need.OPERATE, "Switches automatic rebalancing.")
                    .query(Parameter.flag("automatic", "Whether a lost spread is repaired without a request."))
                    .returns(200, Capacity.Spread.class)
                    .by((api, request, path) -> api.setRebalancing(request)));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("capacity", PATH).serves(ROUTES);

    private static final int WARNINGS_MAX = 20;
    private static final String OBSERVED_SECONDS = "600";

    private final Scheduler scheduler;
    private final Master master;
    private final Supplier<CompletableFuture<JobsState>> jobs;
    private final Router router = ROUTES.router(this)
            .onFailure(NotLeadingException.class, RetryResponses::unavailable)
            .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);

    public CapacityApi(Scheduler scheduler, Master master, Supplier<CompletableFuture<JobsState>> jobs) {
        this.scheduler = scheduler;
        this.master = master;
        this.jobs = jobs;
    }

    private static HttpResponse.Full json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<Object> report(HttpRequest request) {
        String seconds = request.query().first("observed").orElse(OBSERVED_SECONDS);
        if (!seconds.matches("\\d{1,9}")) {
            throw ApiError.badRequest("observed '" + seconds + "': expected a number of seconds, such as 3600");
        }
        return state(UnaryOperator.identity())
                .thenApplyAsync(state -> CapacityReport.of(
                        state,
                        request.query().first("without").orElse(""),
                        Duration.ofSeconds(Long.parseLong(seconds)),
                        Sight.of(request)));
    }

    private CompletionStage<HttpResponse> fit(HttpRequest request) {
        List<String> warnings = new ArrayList<>();
        Draft draft = Draft.read(AppRequests.parse(request.body()), warnings::add);
        for (PathId id : draft.ids()) {
            if (!Sight.of(request).sees(id.toString())) { // the answer tells whether a guess equals the definition
                throw new ApiError(403, Sight.hidden(id.toString()));
            }
        }
        return state(draft.change()).thenApplyAsync(state -> {
            Forecast forecast = new Forecast(state, request.query().flag("staged", false));
            List<Fit> all =
                    draft.job().map(job -> List.of(forecast.run(job))).orElseGet(() -> forecast.deploy(draft.ids()));
            return json(new Capacity.Forecast(all.stream().allMatch(Fit::fits), all))
                    .withWarnings(warnings.stream().limit(WARNINGS_MAX).toList());
        });
    }

    private static PathId within(HttpRequest request) {
        return PathId.absolute(request.query().first("path").orElse("/"));
    }

    private CompletionStage<HttpResponse> spread(HttpRequest request, boolean rebalance) {
        return master.fleet()
                .thenCompose(fleet -> scheduler.spread(fleet, within(request), rebalance))
                .thenApply(all -> json(new Capacity.Spread(
                        all.automatic(),
                        all.apps().stream()
                                .filter(app -> Sight.of(request).sees(app.id()))
                                .toList())));
    }

    private CompletionStage<HttpResponse> setRebalancing(HttpRequest request) {
        String value = request.query().first("automatic").orElse("");
        if (!value.matches("true|false")) {
            throw ApiError.badRequest("automatic '" + value + "': expected true or false");
        }
        return scheduler.rebalanceAutomatically(value.equals("true")).thenCompose(done -> spread(request, false));
    }

    private CompletableFuture<ClusterState> state(UnaryOperator<Group> change) {
        return scheduler.outlook(change).thenCompose(outlook -> {
            CompletableFuture<MasterView> view = master.view();
            CompletableFuture<Fleet> fleet = master.fleet();
            CompletableFuture<Prospect> prospect = master.prospect();
            return CompletableFuture.allOf(view, fleet, prospect)
                    .thenCombine(
                            jobs.get(),
                            (done, all) -> new ClusterState(outlook, view.join(), fleet.join(), prospect.join(), all));
        });
    }
}
