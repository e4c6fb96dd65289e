package io.slipway.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.overview.changes.ChangeLog;
import io.slipway.overview.changes.ChangeStream;
import io.slipway.overview.changes.ClusterChanges;
import io.slipway.overview.list.ListQuery;
import io.slipway.overview.list.Page;
import io.slipway.overview.list.Row;
import io.slipway.overview.rows.JobRows;
import io.slipway.overview.rows.NodeRows;
import io.slipway.overview.rows.ServiceRows;
import io.slipway.overview.rows.ServiceStatus;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.component.ComponentContext;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** {@code /slipway/v1/overview}: what the web UI reads. See {@code docs/reference/overview.md}. Thread-safe. */
public final class OverviewApi implements HttpHandler {
    static final String PATH = "/slipway/v1/overview";

    private static final Routes<OverviewApi> ROUTES = Routes.of(
            Route.of("getOverview", "GET", PATH, Need.VIEW, "Returns the worst services and nodes, and the capacity.")
                    .shows(Shows.OWN)
                    .returns(200, "services:Page nodes:Page deployments:[object] capacity:object now:text")
                    .by((api, request, path) -> api.summary(request).thenApply(api.lists::answer)),
            Route.of("streamChanges", "GET", PATH + "/stream", Need.VIEW, "Sends the ids of what changes.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "text/event-stream")
                    .by((api, request, path) -> CompletableFuture.completedStage(api.stream.open())),
            Route.of("awaitChanges", "GET", PATH + "/changes", Need.VIEW, "Waits for the ids of what changes.")
                    .shows(Shows.NO_DEFINITIONS)
                    .query(Parameter.text("since", "The field next of the last answer."))
                    .returns(200, "changed:{[text]} next:text now:text")
                    .by((api, request, path) -> api.log
                            .after(request.query().first("since").orElse(""))
                            .thenApply(api.lists::answer)),
            Route.of("getCounts", "GET", PATH + "/counts", Need.VIEW, "Counts all apps and their running tasks.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "apps:whole tasksRunning:whole now:text")
                    .by((api, request, path) -> CompletableFuture.completedStage(api.lists.answer(
                            new ServiceRows(api.sources.scheduler().get()).counts()))),
            Route.of("search", "GET", PATH + "/search", Need.VIEW, "Finds services, nodes and jobs.")
                    .shows(Shows.OWN)
                    .query(Lists.WORDS)
                    .returns(200, "services:Page nodes:Page jobs:Page now:text")
                    .by((api, request, path) -> api.search(request).thenApply(api.lists::answer)),
            Route.of("getUsage", "GET", PATH + "/usage", Need.VIEW, "Returns what a page of instances uses.")
                    .shows(Shows.OWN)
                    .query(Lists.SERVICE)
                    .returns(200, "tasks:{object} now:text")
                    .by((api, request, path) -> api.usage(
                                    request,
                                    Page.of(api.lists.instances(request), ListQuery.of(request.query(), "index")))
                            .thenApply(api.lists::answer)),
            Route.of("getServiceRow", "GET", PATH + "/services/{id...}", Need.VIEW, "Returns the row of an app or pod.")
                    .follower(Follower.READ)
                    .shows(Shows.OWN)
                    .returns(200, "object")
                    .by((api, request, path) -> CompletableFuture.completedStage(
                            api.lists.answer(api.lists.services(request).details(Lists.path(path.get("id")))))),
            Route.of("getNodeRow", "GET", PATH + "/nodes/{id}", Need.VIEW, "Returns the row of an agent.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "object")
                    .by((api, request, path) ->
                            api.lists.nodes().thenApply(nodes -> api.lists.answer(node(nodes, path.get("id"))))));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("overview", PATH).serves(ROUTES).serves(Lists.ROUTES);

    private static final int PROBLEMS_MAX = 10;
    private static final int HITS_MAX = 20;
    /** Agents that answer later are left out. */
    private static final long USAGE_SECONDS = 2;

    private final Lists lists;
    private final Sources sources;
    private final Router router = ROUTES.router(this)
            .onFailure(NotLeadingException.class, RetryResponses::unavailable)
            .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);
    private final ChangeLog log;
    private final ChangeStream stream;

    /** @param leader reaches this API at the leader, as a node of the cluster */
    public OverviewApi(ComponentContext context, Sources sources, HttpTransport leader) {
        this.sources = sources;
        this.lists = new Lists(sources);
        this.log = new ChangeLog(
                context.loop(),
                context.ids().hex(4),
                new ClusterChanges(sources.scheduler(), sources.events(), sources.writes()));
        sources.onSnapshot().accept(log::wake);
        sources.events().onEvent(log::wake);
        sources.writes().onWrite(log::wake);
        this.stream = new ChangeStream(
                context.loop(), since -> leader.send(HttpRequest.get(PATH + "/changes?since=" + since)));
        Lists.ROUTES.addTo(router, lists);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /** The services are read while the master takes its snapshot. */
    private CompletionStage<ObjectNode> summary(HttpRequest request) {
        CompletableFuture<ObjectNode> ofNodes = lists.nodes().thenApply(nodes -> {
            ObjectNode json = Json.object().set("nodes", worst(nodes.all(), NodeRows.problems()));
            return json.set("capacity", nodes.capacity());
        });
        ServiceRows services = lists.services(request);
        ObjectNode json = Json.object();
        json.set("services", worst(services.below(PathId.ROOT, labels -> true), ServiceStatus.problems()));
        json.set("deployments", Json.array(services.deployments(any -> true), one -> one));
        return ofNodes.thenApply(json::setAll);
    }

    private static ObjectNode worst(List<Row> rows, Set<String> problems) {
        return Page.of(rows, new ListQuery(List.of(), problems, "severity", true, "", PROBLEMS_MAX))
                .json();
    }

    private static ObjectNode node(NodeRows nodes, String id) {
        return nodes.all().stream()
                .filter(row -> row.id().equals(id) || id.equals(row.columns().get("host")))
                .findFirst()
                .orElseThrow(() -> new ApiError(404, "There is no node " + id + ". It may have been removed."))
                .json();
    }

    private CompletionStage<ObjectNode> search(HttpRequest request) {
        ListQuery query =
                new ListQuery(ListQuery.of(request.query(), "id").words(), Set.of(), "id", false, "", HITS_MAX);
        CompletableFuture<ObjectNode> others = lists.nodes()
                .thenCombineAsync(sources.jobs().get(), (nodes, jobs) -> {
                    ObjectNode json = Json.object()
                            .set("nodes", Page.of(nodes.all(), query).json());
                    return json.set(
                            "jobs",
                            Page.of(JobRows.of(jobs, Sight.of(request)), query).json());
                });
        Page services = Page.of(lists.services(request).below(PathId.ROOT, labels -> true), query);
        return others.thenApply(json -> json.set("services", services.json()));
    }

    /** What the tasks of a page of instances use, so that a browser need not ask each agent. */
    private CompletionStage<ObjectNode> usage(HttpRequest request, Page page) {
        Set<String> tasks = new HashSet<>();
        Set<String> agents = new TreeSet<>();
        for (Row row : page.rows()) {
            ObjectNode instance = row.json();
            instance.path("tasks").forEach(task -> tasks.add(task.asText()));
            if (instance.has("agent")) {
                agents.add(instance.path("agent").asText());
            }
        }
        List<CompletableFuture<JsonNode>> answers = agents.stream()
                .map(agent -> lists.get(request, "/agent/" + agent + "/monitor/statistics")
                        .exceptionally(unreachable -> Json.array())
                        .toCompletableFuture()
                        .completeOnTimeout(Json.array(), USAGE_SECONDS, TimeUnit.SECONDS))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    ObjectNode byTask = Json.object();
                    answers.forEach(answer -> answer.join()
                            .forEach(one -> byTask.set(one.path("source").asText(), one.path("statistics"))));
                    return Json.object().set("tasks", byTask.retain(tasks));
                });
    }
}
