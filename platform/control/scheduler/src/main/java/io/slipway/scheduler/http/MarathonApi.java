package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.Overload;
import io.slipway.http.PathIndex;
import io.slipway.http.RoutedHandler;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.PathSegments;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/**
 * The Marathon v2 API: all paths below {@code /v2}, {@code /ping} and {@code /metrics}. Also serves the API for
 * releases. Thread-safe. Reads use a snapshot on the caller's thread.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon REST API</a>
 */
public final class MarathonApi implements HttpHandler {
    private static final String OVERLOADED = "The scheduler is overloaded: nothing was changed, try again later.";

    /** What it serves. */
    public static final Component COMPONENT = Component.of(
                    "scheduler",
                    "/v2",
                    ReleaseRoutes.RESOURCE,
                    TimelineRoutes.RESOURCE,
                    TimelineRoutes.WORKLOADS,
                    "/ping",
                    "/metrics",
                    "/help")
            .spelled(MarathonApi::spelled)
            .serves(AppRoutes.ROUTES)
            .serves(TaskRoutes.ROUTES)
            .serves(PodRoutes.ROUTES)
            .serves(GroupRoutes.ROUTES)
            .serves(DeploymentRoutes.ROUTES)
            .serves(QueueRoutes.ROUTES)
            .serves(ReleaseRoutes.ROUTES)
            .serves(TimelineRoutes.ROUTES)
            .serves(EventRoutes.ROUTES)
            .serves(InfoRoutes.ROUTES)
            .serves(HelpRoutes.ROUTES)
            .measured(
                    "/ping",
                    "/metrics",
                    "/v2/apps",
                    "/v2/groups",
                    "/v2/tasks",
                    "/v2/deployments",
                    "/v2/queue",
                    "/v2/events",
                    "/v2/info",
                    "/v2/leader",
                    "/v2/plugins",
                    "/v2/pods",
                    TimelineRoutes.RESOURCE,
                    TimelineRoutes.WORKLOADS,
                    ReleaseRoutes.RESOURCE);

    /** The same API below its path in DC/OS. Permissions and followers treat both paths alike; only metrics differ. */
    public static final Component SERVICE = COMPONENT
            .alias("scheduler, as a service", "/service/marathon")
            .measured(
                    "/service/marathon",
                    "/service/marathon/v2/apps",
                    "/service/marathon/v2/groups",
                    "/service/marathon/v2/tasks",
                    "/service/marathon/v2/deployments",
                    "/service/marathon/v2/queue",
                    "/service/marathon/v2/events",
                    "/service/marathon/v2/info");

    private final Router router = new Router()
            .onFailure(ApiError.class, Answers::error)
            .onFailure(NotLeadingException.class, MarathonApi::notLeading)
            .onFailure(RejectedExecutionException.class, full -> Overload.answer(Answers.message(429, OVERLOADED)));
    private final SchedulerApi scheduler;
    private final ServerInfo server;

    /**
     * Creates the API of a scheduler.
     *
     * @param events serves the event stream, and publishes events about requests
     */
    public MarathonApi(SchedulerApi scheduler, EventHub events, ServerInfo server, Metrics metrics, Clock clock) {
        this.scheduler = scheduler;
        this.server = server;
        AppRoutes.ROUTES.addTo(router, new AppRoutes(scheduler, new Announcements(events::publish, clock)));
        TaskRoutes.ROUTES.addTo(router, new TaskRoutes(scheduler));
        PodRoutes.ROUTES.addTo(router, new PodRoutes(scheduler));
        GroupRoutes.ROUTES.addTo(router, new GroupRoutes(scheduler));
        DeploymentRoutes.ROUTES.addTo(router, new DeploymentRoutes(scheduler));
        QueueRoutes.ROUTES.addTo(router, new QueueRoutes(scheduler));
        ReleaseRoutes.ROUTES.addTo(router, new ReleaseRoutes(scheduler));
        TimelineRoutes.ROUTES.addTo(router, new TimelineRoutes(scheduler));
        EventRoutes.ROUTES.addTo(router, new EventRoutes(events));
        InfoRoutes.ROUTES.addTo(router, new InfoRoutes(scheduler, server));
        HelpRoutes.ROUTES.addTo(router, new MetricsPage(metrics));
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        boolean head = request.method().equals("HEAD");
        HttpRequest effective = head ? request.withMethod("GET") : request;
        return dispatch(effective).thenApply(response -> finished(withCode(request, response), head));
    }

    /**
     * The API for other components of this master. They can lead before the scheduler has read the log, and must not
     * take the apps that it lacks until then for removed.
     */
    public HttpHandler whileLeading() {
        return request -> scheduler.isLeading()
                ? handle(request)
                : CompletableFuture.completedStage(Answers.message(503, "This scheduler does not lead now."));
    }

    private CompletionStage<HttpResponse> dispatch(HttpRequest request) {
        PathIndex.Found<RoutedHandler> found = router.routes().find(request.method(), spelled(request.path()));
        if (found.value() != null) {
            return found.value().handle(request, found.parameters()).thenApply(response -> response);
        }
        String allowed = String.join(", ", found.methods());
        return AppRoutes.done(
                allowed.isEmpty()
                        ? Answers.message(404, "URI not found: " + request.path())
                        : Answers.with(
                                Answers.message(405, "Method Not Allowed: expected " + allowed), "Allow", allowed));
    }

    /** Marathon ignores repeated slashes. What follows the id of a pod after two colons becomes a segment. */
    private static String spelled(String path) {
        return "/" + String.join("/", PathSegments.of(path.startsWith("/v2/pods") ? path.replace("::", "/::") : path));
    }

    private static HttpResponse notLeading(NotLeadingException cause) {
        return Answers.message(
                503,
                "This scheduler does not lead now: " + cause.getMessage()
                        + ". Whether the request took effect is not known; read, then try again.");
    }

    /** Errors of Slipway's own paths have a code. Those of Marathon keep their bodies. */
    private static HttpResponse withCode(HttpRequest request, HttpResponse response) {
        if (response.status() >= 400
                && request.path().startsWith("/slipway/")
                && response instanceof HttpResponse.Full full
                && Json.parse(full.body()) instanceof ObjectNode body
                && !body.has("code")) {
            body.put("code", ErrorCode.of(full.status(), body::has).text());
            return new HttpResponse.Full(full.status(), full.headers(), Json.bytes(body));
        }
        return response;
    }

    private HttpResponse finished(HttpResponse response, boolean head) {
        Headers headers = response.headers().with("X-Frame-Options", "DENY").with("X-XSS-Protection", "1; mode=block");
        if (scheduler.isLeading()) {
            headers = headers.with("X-Marathon-Leader", server.url());
        }
        if (response instanceof HttpResponse.Full full) {
            return new HttpResponse.Full(full.status(), headers, head ? new byte[0] : full.body());
        }
        if (response instanceof HttpResponse.Stream stream && !head) {
            return new HttpResponse.Stream(stream.status(), headers, stream.body());
        }
        return new HttpResponse.Full(response.status(), headers, new byte[0]);
    }
}
