package io.slipway.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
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
import io.slipway.runtime.loop.Failures;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** {@code /slipway/v1/overview}: what the web UI reads. See {@code docs/reference/overview.md}. Thread-safe. */
public final class OverviewApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/overview";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("overview", PATH)
            .serves("GET", PATH + "/**", Need.VIEW, "lists and changes; lists of other APIs need their permissions too")
            .followers("", PATH + "/stream", Follower.HERE)
            .followers("GET HEAD", PATH + "/(services(/.*)?|instances|releases)", Follower.READ)
            .shows(PATH + "(/(services(/.*)?|instances|releases|jobs|events|routes|secrets|search|usage))?", Shows.OWN)
            .shows(
                    PATH + "/(nodes(/.*)?|tasks|health|vips|roles|users|audit|tokens|counts|changes|stream)",
                    Shows.NO_DEFINITIONS);

    private static final int PROBLEMS_MAX = 10;
    private static final int HITS_MAX = 20;
    /** Agents that answer later are left out. */
    private static final long USAGE_SECONDS = 2;

    private final Lists lists;
    private final Sources sources;
    private final Router router = new Router();

    /** @param leader reaches this API at the leader, as a node of the cluster */
    public OverviewApi(ComponentContext context, Sources sources, HttpTransport leader) {
        this.sources = sources;
        this.lists = new Lists(sources);
        ChangeLog log = new ChangeLog(
                context.loop(),
                context.ids().hex(4),
                new ClusterChanges(sources.scheduler(), sources.events(), sources.writes()));
        sources.onSnapshot().accept(log::wake);
        sources.events().onEvent(log::wake);
        sources.writes().onWrite(log::wake);
        ChangeStream stream = new ChangeStream(
                context.loop(), since -> leader.send(HttpRequest.get(PATH + "/changes?since=" + since)));
        router.on("GET", PATH + "/stream", (request, path) -> CompletableFuture.completedStage(stream.open()));
        on("", (request, path) -> summary(request));
        on(
                "/changes",
                (request, path) -> log.after(request.query().first("since").orElse("")));
        on(
                "/counts",
                (request, path) -> CompletableFuture.completedStage(
                        new ServiceRows(sources.scheduler().get()).counts()));
        on("/search", (request, path) -> search(request));
        on("/usage", (request, path) -> lists.page("instances", request).thenCompose(page -> usage(request, page)));
        on("/{list}", (request, path) -> lists.page(path.get("list"), request).thenApply(Page::json));
        on(
                "/services/{id...}",
                (request, path) ->
                        CompletableFuture.completedStage(lists.services(request).details(Lists.path(path.get("id")))));
        on("/nodes/{id}", (request, path) -> lists.nodes().thenApply(nodes -> node(nodes, path.get("id"))));
    }

    private void on(String template, BiFunction<HttpRequest, PathParameters, CompletionStage<ObjectNode>> reader) {
        router.on(
                "GET",
                PATH + template,
                (request, path) -> CompletableFuture.completedStage(request)
                        .thenCompose(same -> reader.apply(same, path))
                        .thenApply(this::answer)
                        .exceptionally(OverviewApi::failed));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /** With the time of the server, because that of a browser can be wrong. */
    private HttpResponse answer(ObjectNode json) {
        json.put("now", sources.scheduler().get().clock().now().toString());
        return new HttpResponse.Full(
                200, Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"), Json.bytes(json));
    }

    /** The response to a refusal, or to a master that cannot answer. Other failures are thrown again. */
    public static HttpResponse failed(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof ApiError error) {
            return HttpResponse.json(error.status(), Json.bytes(error.body()));
        }
        if (cause instanceof Lists.Refused refused) {
            return refused.response();
        }
        if (cause instanceof NotLeadingException || cause instanceof RejectedExecutionException) {
            HttpResponse.Full later =
                    HttpResponse.message(503, "This master cannot answer now: " + cause.getMessage() + ". Try again.");
            return later.withHeaders(later.headers().with("Retry-After", "1"));
        }
        throw new CompletionException(cause);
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
