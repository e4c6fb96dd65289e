package io.slipway.scheduler.http;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.Overload;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.marathonapi.ApiError;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/**
 * The Marathon v2 API: all paths below {@code /v2}, {@code /ping} and {@code /metrics}. Also serves the API for
 * releases. Thread-safe. Reads use a snapshot on the caller's thread.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon REST API</a>
 */
public final class MarathonApi implements HttpHandler {
    /** The paths of this API, with their permissions. */
    public static final Component COMPONENT = Component.of(
                    "scheduler", "/v2", ReleaseRoutes.RESOURCE, "/ping", "/metrics", "/help")
            .serves("GET", "/ping", Need.OPEN, "whether the cluster answers")
            .serves("GET", "/help/**", Need.VIEW, "the description of the Marathon API")
            .serves("DELETE", "/v2/leader", Need.OPERATE, "handing leadership over")
            .serves("GET", "/v2/**", Need.VIEW, "apps, groups, deployments, tasks, queue, events")
            .serves("POST PUT PATCH DELETE", "/v2/apps/**", Need.CHANGE, "apps: by path, by ids in the body")
            .serves("POST PUT DELETE", "/v2/pods/**", Need.CHANGE, "pods: by path, by the id in the body")
            .serves("PATCH", "/v2/groups/**", Need.OPERATE, "the role that a group enforces")
            .serves("POST PUT DELETE", "/v2/groups/**", Need.CHANGE, "groups and everything in them")
            .serves("POST", "/v2/tasks/delete", Need.CHANGE, "ending tasks: by the apps in their ids")
            .serves("DELETE", "/v2/deployments/*", Need.CHANGE, "ending deployments: by the apps they touch")
            .serves("DELETE", "/v2/queue/**", Need.CHANGE, "ending the delay of an app")
            .serves("GET", ReleaseRoutes.RESOURCE + "/**", Need.VIEW, "releases")
            .serves("POST", ReleaseRoutes.RESOURCE, Need.CHANGE, "releasing apps: by ids in the body")
            .serves("POST", ReleaseRoutes.RESOURCE + "/*/abort", Need.CHANGE, "ending releases: by their apps")
            .serves("POST", ReleaseRoutes.RESOURCE + "/*/promote", Need.CHANGE, "promoting releases: by their apps")
            .serves("POST", ReleaseRoutes.RESOURCE + "/*/hold", Need.CHANGE, "holding releases: by their apps")
            .serves("POST", ReleaseRoutes.RESOURCE + "/*/retry", Need.CHANGE, "repeating releases: by their apps")
            .serves("GET", "/metrics/**", Need.VIEW, "metrics of this process")
            .followers("", "/ping|/(metrics|help)(/.*)?", Follower.HERE)
            .followers("", "/v2/events", Follower.FOUND)
            .followers(
                    "GET HEAD", "/v2/(apps|pods(::status)?|groups|deployments|tasks|info|leader)(/.*)?", Follower.READ)
            .followers("GET HEAD", ReleaseRoutes.RESOURCE + "(/.*)?", Follower.READ)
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
                    ReleaseRoutes.RESOURCE)
            .shows("/v2/(apps|pods(::status)?|groups|tasks|deployments|queue|events)(/.*)?", Shows.OWN)
            .shows(ReleaseRoutes.RESOURCE + "(/.*)?", Shows.OWN)
            .shows("/v2/(info|leader|plugins)|/(help|metrics)(/.*)?", Shows.NO_DEFINITIONS);

    /** The same API below its path in DC/OS. Permissions and followers treat both paths alike; only metrics differ. */
    public static final Component SERVICE = Component.of("scheduler, as a service", "/service/marathon")
            .measured(
                    "/service/marathon",
                    "/service/marathon/v2/apps",
                    "/service/marathon/v2/groups",
                    "/service/marathon/v2/tasks",
                    "/service/marathon/v2/deployments",
                    "/service/marathon/v2/queue",
                    "/service/marathon/v2/events",
                    "/service/marathon/v2/info");

    private final AppRoutes apps;
    private final PodRoutes pods;
    private final GroupRoutes groups;
    private final TaskRoutes tasks;
    private final DeploymentRoutes deployments;
    private final QueueRoutes queue;
    private final ReleaseRoutes releases;
    private final EventRoutes events;
    private final InfoRoutes info;
    private final MetricsPage metrics;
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
        this.tasks = new TaskRoutes(scheduler);
        this.apps = new AppRoutes(scheduler, tasks, new Announcements(events::publish, clock));
        this.pods = new PodRoutes(scheduler);
        this.groups = new GroupRoutes(scheduler);
        this.deployments = new DeploymentRoutes(scheduler);
        this.queue = new QueueRoutes(scheduler);
        this.releases = new ReleaseRoutes(scheduler);
        this.events = new EventRoutes(events);
        this.info = new InfoRoutes(scheduler, server);
        this.metrics = new MetricsPage(metrics);
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        boolean head = request.method().equals("HEAD");
        HttpRequest effective = head ? request.withMethod("GET") : request;
        CompletableFuture<HttpResponse> answer;
        try {
            answer = dispatch(effective);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.exceptionally(MarathonApi::failed).thenApply(response -> finished(response, head));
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

    private CompletableFuture<HttpResponse> dispatch(HttpRequest request) {
        String path = request.path();
        String resource = resource(path);
        Route route = Route.of(request, resource);
        return switch (resource) {
            case "/v2/apps" -> apps.handle(route);
            case "/v2/groups" -> groups.handle(route);
            case "/v2/tasks" -> tasks.handle(route);
            case "/v2/deployments" -> deployments.handle(route);
            case "/v2/queue" -> queue.handle(route);
            case "/v2/events" -> events.handle(route);
            case "/v2/info" -> route.only("GET", info::info);
            case "/v2/leader" -> info.leader(route);
            case "/v2/plugins" -> route.only("GET", info::plugins);
            case "/v2/pods" -> pods.handle(route);
            case ReleaseRoutes.RESOURCE -> releases.handle(route);
            case "/help" -> route.only("GET", () -> AppRoutes.done(HelpRoutes.answer(route)));
            case "/ping" -> route.only("GET", () -> info.ping(route));
            case "/metrics" -> route.only("GET", () -> AppRoutes.done(metrics.answer(request)));
            default -> throw new ApiError(404, "URI not found: " + path);
        };
    }

    /**
     * The prefix of a path that selects its handler: the first segment, or two below {@code /v2}. Omits the suffix of
     * {@code /v2/pods::status}. The path for releases is longer.
     */
    private static String resource(String path) {
        if ((path + "/").startsWith(ReleaseRoutes.RESOURCE + "/")) {
            return ReleaseRoutes.RESOURCE;
        }
        int from = path.startsWith("/v2/") ? "/v2/".length() : 1;
        int end = path.indexOf('/', from);
        String resource = end < 0 ? path : path.substring(0, end);
        return resource.startsWith("/v2/pods::") ? "/v2/pods" : resource;
    }

    private static HttpResponse failed(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof MethodNotAllowed refused) {
            return Answers.with(Answers.error(refused), "Allow", refused.allowed());
        }
        if (cause instanceof ApiError error) {
            return Answers.error(error);
        }
        if (cause instanceof NotLeadingException) {
            return Answers.message(
                    503,
                    "This scheduler does not lead now: " + cause.getMessage()
                            + ". Whether the request took effect is not known; read, then try again.");
        }
        if (cause instanceof RejectedExecutionException) {
            return Overload.answer(
                    Answers.message(429, "The scheduler is overloaded: nothing was changed, try again later."));
        }
        throw new CompletionException(cause);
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
