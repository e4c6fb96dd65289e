package io.slipway.autoscale;

import io.slipway.autoscale.measure.Measurements;
import io.slipway.autoscale.rule.Reading;
import io.slipway.client.Autoscaling;
import io.slipway.client.Autoscaling.Decision;
import io.slipway.client.Autoscaling.Listing;
import io.slipway.client.Autoscaling.Metric;
import io.slipway.client.Autoscaling.Scaling;
import io.slipway.client.json.Json;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.AutoscaleJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.replication.NotLeadingException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Shows what the autoscaler decides, and why. Policies are changed as a field of their apps. Thread-safe. */
public final class AutoscaleApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/autoscale";

    private static final Routes<AutoscaleApi> ROUTES = Routes.of(
            Route.of("listAutoscaling", "GET", PATH, Need.VIEW, "Lists the decisions of the autoscaler.")
                    .shows(Shows.OWN)
                    .returns(200, Listing.class)
                    .by((api, request, path) -> api.respond(
                            request,
                            all -> json(new Listing(
                                    all.stream().map(AutoscaleApi::row).toList())))),
            Route.of("getAutoscaling", "GET", PATH + "/{app...}", Need.VIEW, "Returns the decisions for an app.")
                    .shows(Shows.OWN)
                    .returns(200, Autoscaling.class)
                    .by((api, request, path) -> api.respond(request, all -> one("/" + path.get("app"), all))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("autoscale", PATH).serves(ROUTES);

    private final Autoscaler autoscaler;
    private final Router router = ROUTES.router(this);

    /** The API of this autoscaler. */
    public AutoscaleApi(Autoscaler autoscaler) {
        this.autoscaler = autoscaler;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<HttpResponse> respond(
            HttpRequest request, Function<List<Autoscaler.Status>, HttpResponse> response) {
        Sight sight = Sight.of(request);
        return autoscaler.status().handle((all, failure) -> {
            if (failure instanceof NotLeadingException) {
                return RetryResponses.notLeading(Measurements.message(failure));
            }
            return failure == null
                    ? response.apply(all.stream()
                            .filter(status -> sight.sees(status.app().id().toString()))
                            .toList())
                    : RetryResponses.retryLater(Measurements.message(failure));
        });
    }

    private static HttpResponse one(String app, List<Autoscaler.Status> all) {
        return all.stream()
                .filter(status -> status.app().id().toString().equals(app))
                .findFirst()
                .map(status -> json(row(status)))
                .orElseGet(() -> HttpResponse.message(404, "there is no app " + app + " with the field autoscale"));
    }

    private static Autoscaling row(Autoscaler.Status status) {
        return new Autoscaling(
                status.app().id().toString(),
                status.app().instances(),
                JsonCodec.PLAIN.read(AutoscaleJson.write(status.policy()), Json.class),
                status.outcome()
                        .map(outcome -> new Decision(
                                Timestamps.format(outcome.at()),
                                outcome.instances(),
                                outcome.wanted(),
                                outcome.rule().text(),
                                outcome.reason(),
                                outcome.readings().stream()
                                        .map(AutoscaleApi::metric)
                                        .toList())),
                status.history().changes().stream()
                        .map(change -> new Scaling(
                                Timestamps.format(change.at()), change.from(), change.to(), change.reason()))
                        .toList());
    }

    private static Metric metric(Reading reading) {
        return new Metric(
                reading.metric(),
                reading.text(),
                reading.wanted().stream().boxed().findFirst());
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }
}
