package io.slipway.overview;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.events.EventsApi;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.overview.list.ListQuery;
import io.slipway.overview.list.Page;
import io.slipway.overview.list.Row;
import io.slipway.overview.rows.InstanceRows;
import io.slipway.overview.rows.JobRows;
import io.slipway.overview.rows.JsonRows;
import io.slipway.overview.rows.NodeRows;
import io.slipway.overview.rows.ReleaseRows;
import io.slipway.overview.rows.ServiceRows;
import io.slipway.overview.rows.WhoDeployed;
import io.slipway.scheduler.http.LabelSelector;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * All lists by name. Rows are never made on the loop of the component that has taken the snapshot.
 * Thread-safe.
 */
final class Lists {
    /** That many events are in memory. */
    private static final int EVENTS = 999;

    private final Sources sources;
    private final Map<String, Kind> kinds = new TreeMap<>();

    /** @param order the default of {@code sort} */
    private record Kind(String order, Function<HttpRequest, CompletionStage<List<Row>>> rows) {}

    /** Another API has refused the request; its response is passed on. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient HttpResponse response;

        Refused(HttpResponse response) {
            super(null, null, false, false);
            this.response = response;
        }

        HttpResponse response() {
            return response;
        }
    }

    Lists(Sources sources) {
        this.sources = sources;
        add("services", "id", request -> done(services(services(request), request.query())));
        add(
                "instances",
                "index",
                request -> done(InstanceRows.of(snapshot(request), path(request.query(), "service"))));
        add(
                "releases",
                "-started",
                request -> done(ReleaseRows.of(snapshot(request), path(request.query(), "service"))));
        add("nodes", "host", request -> nodes().thenApply(nodes -> nodes(nodes, request.query())));
        add(
                "tasks",
                "name",
                request -> nodes().thenApply(nodes ->
                        nodes.tasks(request.query().first("node").orElse(""))));
        add("jobs", "id", request -> sources.jobs().get().thenApplyAsync(jobs -> JobRows.of(jobs, Sight.of(request))));
        add("events", "-number", request -> events(request.query(), Sight.of(request)));
        from("health", "-severity", "/system/health/v1/report", JsonRows::health);
        from("vips", "id", "/net/v1/vips/table", json -> JsonRows.of(json.path("vips"), "vip", "protocol"));
        from("routes", "id", "/net/v1/endpoints", json -> JsonRows.of(json.path("apps"), "id"));
        from("roles", "id", "/mesos/roles", json -> JsonRows.of(json.path("roles"), "name"));
        from("users", "id", "/acs/api/v1/users", json -> JsonRows.of(json.path("array"), "uid"));
        from("audit", "-time", "/system/v1/audit?last=1000", json -> JsonRows.of(json.path("audit")));
        add(
                "secrets",
                "id",
                request -> get(request, "/secrets/v1/secret/default?list=true&details=true")
                        .thenApply(json -> JsonRows.secrets(json.path("secrets"))));
        add(
                "tokens",
                "-created",
                request -> get(
                                request,
                                "/acs/api/v1/tokens?all=" + request.query().flag("all", false))
                        .thenApply(json -> JsonRows.of(json.path("array"), "id")));
    }

    private void add(String name, String order, Function<HttpRequest, CompletionStage<List<Row>>> rows) {
        kinds.put(name, new Kind(order, rows));
    }

    private void from(String name, String order, String path, Function<JsonNode, List<Row>> rows) {
        add(name, order, request -> get(request, path).thenApply(rows));
    }

    /** @throws ApiError 404 for an unknown name, 400 for invalid parameters */
    CompletionStage<Page> page(String name, HttpRequest request) {
        Kind kind = kinds.get(name);
        if (kind == null) {
            throw new ApiError(404, "There is no list '" + name + "'; there are " + String.join(", ", kinds.keySet()));
        }
        ListQuery query = ListQuery.of(request.query(), kind.order());
        return kind.rows().apply(request).thenApply(rows -> Page.of(rows, query));
    }

    private SchedulerSnapshot snapshot(HttpRequest caller) {
        return sources.scheduler().get().within(Sight.of(caller));
    }

    ServiceRows services(HttpRequest caller) {
        return new ServiceRows(snapshot(caller));
    }

    CompletableFuture<NodeRows> nodes() {
        return sources.master().get().thenApplyAsync(NodeRows::new);
    }

    /** Reads another API with the permissions of the caller. */
    CompletionStage<JsonNode> get(HttpRequest caller, String path) {
        HttpRequest request = HttpRequest.get(path).withHeaders(caller.headers());
        return sources.door()
                .handle(caller.peer().map(request::withPeer).orElse(request))
                .thenApplyAsync(response -> {
                    if (response.status() != 200 || !(response instanceof HttpResponse.Full full)) {
                        throw new Refused(response);
                    }
                    return Json.parse(full.body());
                });
    }

    /** One level of the tree; with a filter all services below the group. */
    private static List<Row> services(ServiceRows rows, Query query) {
        PathId group = path(query, "group");
        String label = query.first("label").orElse("");
        if (label.isEmpty()
                && !query.flag("flat", false)
                && !ListQuery.of(query, "id").filters()) {
            return rows.children(group);
        }
        return rows.below(group, label.isEmpty() ? labels -> true : LabelSelector.parse(label));
    }

    private static List<Row> nodes(NodeRows nodes, Query query) {
        Map<String, Double> free = new HashMap<>();
        for (String name : List.of("cpus", "mem", "disk", "gpus")) {
            query.first(name).ifPresent(text -> free.put(name, amount(name, text)));
        }
        List<Row> rows = free.isEmpty() ? nodes.all() : nodes.withFree(free);
        return query.flag("placed", false) ? nodes.withTasks(rows) : rows;
    }

    private static double amount(String name, String text) {
        if (!text.matches("\\d{1,12}(\\.\\d+)?")) {
            throw ApiError.badRequest(name + " '" + text + "': expected a number, such as 0.5");
        }
        return Double.parseDouble(text);
    }

    /** Only {@code older} reads the files of the log. */
    private CompletionStage<List<Row>> events(Query query, Sight sight) {
        String about = query.first("about").orElse("");
        long since =
                query.flag("older", false) ? -1 : Math.max(0, sources.events().lastId() - EVENTS);
        return sources.events()
                .read(
                        since,
                        EVENTS,
                        EventsApi.seenBy(sight)
                                .and(event -> !WhoDeployed.isRequest(event)
                                        && (about.isEmpty() || JsonRows.isAbout(event, about))))
                .thenCompose(events -> sources.events()
                        .read(since, EVENTS, WhoDeployed.forAnyOf(events))
                        .thenApplyAsync(requests -> JsonRows.events(WhoDeployed.join(events, requests))));
    }

    private static PathId path(Query query, String name) {
        return path(query.first(name).orElse("/"));
    }

    /** @throws ApiError 400 if it is not valid */
    static PathId path(String text) {
        try {
            return PathId.absolute(text.startsWith("/") ? text : "/" + text);
        } catch (IllegalArgumentException e) {
            throw ApiError.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static CompletionStage<List<Row>> done(List<Row> rows) {
        return CompletableFuture.completedStage(rows);
    }
}
