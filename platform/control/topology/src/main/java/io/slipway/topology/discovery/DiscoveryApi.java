package io.slipway.topology.discovery;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.PathSegments;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.Failures;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code /slipway/v1/discovery}: what Prometheus should scrape. Thread-safe. */
public final class DiscoveryApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/discovery";

    static final String MASTERS = PATH + "/masters/";

    private static final Routes<DiscoveryApi> ROUTES = Routes.of(
            Route.of("discoverNodes", "GET", PATH + "/nodes", Need.VIEW, "Lists the nodes as targets for Prometheus.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, ScrapeTargets.Group[].class)
                    .by((api, request, path) -> api.withView(api::nodes)),
            Route.of("discoverTasks", "GET", PATH + "/tasks", Need.VIEW, "Lists the tasks as targets for Prometheus.")
                    .shows(Shows.OWN)
                    .query(Parameter.text("path", "Only those below this path."))
                    .returns(200, ScrapeTargets.Group[].class)
                    .by((api, request, path) -> api.withView(view -> api.tasks(view, request))),
            Route.of(
                            "getMasterMetrics",
                            "GET",
                            PATH + "/masters/{id}/metrics",
                            Need.VIEW,
                            "Returns the metrics of any master.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "text/plain")
                    .by((api, request, path) -> api.metrics(path.get("id"))));

    /** Its paths. The metrics of masters matter most while none of them leads. */
    public static final Component COMPONENT = Component.of("discovery", PATH).serves(ROUTES);

    /** How long a new leader waits for agents. Meanwhile Prometheus keeps the tasks that it has. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final Router router = ROUTES.router(this);

    /**
     * Where the targets come from.
     *
     * @param self the front door of this master
     * @param doors those of all masters, by their ids
     * @param masters reaches them as a node of the cluster
     * @param separateAgents false if the agents run in this process, and so have its metrics
     * @param paths finds the app, pod or job by the id of a task
     */
    public record Cluster(
            URI self,
            Supplier<Map<String, URI>> doors,
            Function<URI, HttpTransport> masters,
            boolean separateAgents,
            Supplier<CompletableFuture<MasterView>> view,
            Function<String, PathId> paths) {}

    public DiscoveryApi(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletableFuture<HttpResponse> withView(Function<MasterView, HttpResponse> response) {
        return cluster.view()
                .get()
                .handleAsync(
                        (view, failure) -> failure == null
                                ? response.apply(view)
                                : RetryResponses.notLeading(
                                        String.valueOf(Failures.cause(failure).getMessage())),
                        Blocking.THREADS);
    }

    /** Lost agents stay, so that they count as down, until another one has their address. */
    private HttpResponse nodes(MasterView view) {
        List<ScrapeTargets.Group> groups = new ArrayList<>();
        new TreeMap<>(cluster.doors().get()).forEach((id, door) -> groups.add(ScrapeTargets.master(id, door)));
        if (cluster.separateAgents()) {
            Map<String, AgentInfo> agents = new TreeMap<>();
            Consumer<AgentInfo> add = agent -> agents.put(agent.hostname() + ":" + agent.port(), agent);
            view.unreachable().forEach(lost -> add.accept(lost.info()));
            view.awaited().values().forEach(add);
            view.agents().stream()
                    .sorted(Comparator.comparing(AgentView::connected))
                    .map(AgentView::info)
                    .forEach(add);
            agents.values().forEach(agent -> groups.add(ScrapeTargets.agent(agent, cluster.self())));
        }
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(groups));
    }

    private HttpResponse tasks(MasterView view, HttpRequest request) {
        if (!view.awaited().isEmpty()
                && view.takenAt().isBefore(view.startedAt().plus(SETTLING))) {
            return RetryResponses.retryLater("the new leader does not know the tasks of "
                    + view.awaited().size() + " agents yet");
        }
        PathId wanted = new PathId(PathSegments.of(request.query().first("path").orElse("/")), true);
        Sight sight = Sight.of(request);
        Map<AgentId, String> hosts = new HashMap<>();
        view.agents().forEach(agent -> hosts.put(agent.id(), agent.info().hostname()));
        List<ScrapeTargets.Group> groups = new ArrayList<>();
        for (Task task : view.frameworks().stream()
                .flatMap(framework -> framework.tasks().stream())
                .toList()) {
            String host = hosts.get(task.agentId());
            PathId path = cluster.paths().apply(task.id().value());
            if (host != null
                    && task.state() == TaskState.TASK_RUNNING
                    && path.isWithin(wanted)
                    && sight.seesTask(task.id().value())) {
                groups.addAll(ScrapeTargets.task(task.info(), path, host));
            }
        }
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(groups));
    }

    /** For tasks, which reach whichever master their agent chooses. */
    private CompletableFuture<HttpResponse> metrics(String id) {
        URI door = cluster.doors().get().get(id);
        if (door == null) {
            return CompletableFuture.completedFuture(HttpResponse.message(
                    404, "the address of a master '" + id + "' is not known; 'slipway master list' shows all"));
        }
        return cluster.masters()
                .apply(door)
                .send(HttpRequest.get("/metrics/prometheus"))
                .handle((response, failure) -> failure == null
                        ? response.withHeaders(response.headers().without(name -> !name.equals("content-type")))
                        : HttpResponse.message(
                                502,
                                "the master at " + door + " cannot be reached: "
                                        + Failures.cause(failure).getMessage()));
    }
}
