package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.QueueJson;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v2/queue}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 queue</a>
 */
final class QueueRoutes {

    static final Routes<QueueRoutes> ROUTES = Routes.of(
            Route.of("getQueue", "GET", "/v2/queue", Need.VIEW, "Lists the apps that wait for resources, and why.")
                    .shows(Shows.OWN)
                    .query(Call.EMBED)
                    .returns(200, "queue:[object]")
                    .by(Call.to(QueueRoutes::list)),
            Route.of("resetDelay", "DELETE", "/v2/queue/{id...}/delay", Need.CHANGE, "Ends the delay after failures.")
                    .about(Call.ID)
                    .returns(204)
                    .by(Call.to((api, call) ->
                            api.scheduler.resetDelay(call.id()).thenApply(_ -> HttpResponse.empty(204)))));

    private final SchedulerApi scheduler;

    QueueRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    private CompletableFuture<HttpResponse> list(Call call) {
        boolean offers = call.request().query().all("embed").contains("lastUnusedOffers");
        ObjectNode body = Json.object();
        ArrayNode queue = body.putArray("queue");
        call.seen(scheduler).queue().forEach(item -> queue.add(QueueJson.write(item, offers)));
        return AppRoutes.done(call.json(200, MarathonFields.ENVELOPE, body));
    }
}
