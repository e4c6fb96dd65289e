package io.slipway.scheduler.http;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.Additions;
import io.slipway.marathonapi.ApiError;
import io.slipway.scheduler.events.EventHub;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v2/events}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/event-bus.html">Marathon event bus</a>
 */
final class EventRoutes {

    static final Routes<EventRoutes> ROUTES =
            Routes.of(Route.of("getEvents", "GET", "/v2/events", Need.VIEW, "Sends events as they happen.")
                    .follower(Follower.FOUND)
                    .shows(Shows.OWN)
                    .query(new Parameter("event_type", "[text]", "Only events of these types."))
                    .returns(200, "text/event-stream")
                    .by(Call.to(EventRoutes::handle)));

    private final EventHub hub;

    EventRoutes(EventHub hub) {
        this.hub = hub;
    }

    CompletableFuture<HttpResponse> handle(Call call) {
        String accept = call.request().headers().first("Accept").orElse("");
        if (!accept.contains("text/event-stream")) {
            throw new ApiError(405, "Event streams need the header 'Accept: text/event-stream'");
        }
        EventHub.Subscription subscription = new EventHub.Subscription(
                call.request().remoteAddress(),
                Set.copyOf(call.request().query().all("event_type")),
                call.request().headers().first("Last-Event-ID").orElse(""),
                call.client() == Additions.Client.STRICT,
                Sight.of(call.request()));
        Headers headers = Headers.of(
                "Content-Type", "text/event-stream", "Cache-Control", "no-cache, no-store", "X-Accel-Buffering", "no");
        return AppRoutes.done(new HttpResponse.Stream(200, headers, sink -> hub.attach(sink, subscription)));
    }
}
