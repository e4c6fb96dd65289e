package io.slipway.autoscale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.autoscale.measure.Measurements;
import io.slipway.autoscale.rule.Reading;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.AutoscaleJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.membership.RetryResponses;
import io.slipway.replication.NotLeadingException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Shows what the autoscaler decides, and why. Policies are changed as a field of their apps. Thread-safe. */
public final class AutoscaleApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/autoscale";

    /** Its paths. */
    public static final Component COMPONENT = Component.of("autoscale", PATH)
            .serves("GET", PATH + "/**", Need.VIEW, "decisions of the autoscaler")
            .shows(PATH + "(/.*)?", Shows.OWN);

    private final Autoscaler autoscaler;
    private final Router router = new Router();

    /** The API of this autoscaler. */
    public AutoscaleApi(Autoscaler autoscaler) {
        this.autoscaler = autoscaler;
        router.on(
                "GET",
                PATH,
                (request, at) -> respond(
                        request,
                        all -> HttpResponse.json(
                                200, Json.bytes(Json.object().set("apps", Json.array(all, AutoscaleApi::write))))));
        router.on("GET", PATH + "/{app...}", (request, at) -> respond(request, all -> one("/" + at.get("app"), all)));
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
                .map(status -> HttpResponse.json(200, Json.bytes(write(status))))
                .orElseGet(() -> HttpResponse.message(404, "there is no app " + app + " with the field autoscale"));
    }

    private static ObjectNode write(Autoscaler.Status status) {
        ObjectNode json = Json.object()
                .put("id", status.app().id().toString())
                .put("instances", status.app().instances());
        json.set("autoscale", AutoscaleJson.write(status.policy()));
        status.outcome()
                .ifPresent(outcome -> json.putObject("decision")
                        .put("at", Timestamps.format(outcome.at()))
                        .put("instances", outcome.instances())
                        .put("wanted", outcome.wanted())
                        .put("rule", outcome.rule().text())
                        .put("reason", outcome.reason())
                        .set("metrics", Json.array(outcome.readings(), AutoscaleApi::write)));
        json.set(
                "changes",
                Json.array(
                        status.history().changes(),
                        change -> Json.object()
                                .put("at", Timestamps.format(change.at()))
                                .put("from", change.from())
                                .put("to", change.to())
                                .put("reason", change.reason())));
        return json;
    }

    private static ObjectNode write(Reading reading) {
        ObjectNode json = Json.object().put("name", reading.metric()).put("text", reading.text());
        reading.wanted().ifPresent(wanted -> json.put("wanted", wanted));
        return json;
    }
}
