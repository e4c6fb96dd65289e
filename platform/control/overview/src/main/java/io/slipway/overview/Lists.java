package io.slipway.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.events.EventsApi;
import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * All lists by name. Rows are never made on the loop of the component that has taken the snapshot.
 * Thread-safe.
 */
final class Lists {
    /** That many events are in memory. */
    private static final int EVENTS = 999;

    private static final List<String> RESOURCES = List.of("cpus", "mem", "disk", "gpus");

    static final Parameter WORDS = Parameter.text("q", "Words that a row must all contain.");
    static final Parameter SERVICE = Parameter.text("service", "The id of an app or pod.");

    static final Routes<Lists> ROUTES = Routes.of(
            list("services", Shows.OWN)
                    .follower(Follower.READ)
                    .query(
                            Parameter.text("group", "The group whose content is listed."),
                            Parameter.text("label", "A selector of labels, such as team==shop."),
                            Parameter.flag("flat", "List all services below the group."))
                    .by(page("id", (lists, request) -> done(services(lists.services(request), request.query())))),
            list("instances", Shows.OWN)
                    .follower(Follower.READ)
                    .query(SERVICE)
                    .by(page("index", (lists, request) -> done(lists.instances(request)))),
            list("releases", Shows.OWN)
                    .follower(Follower.READ)
                    .query(SERVICE)
                    .by(page(
                            "-started",
                            (lists, request) ->
                                    done(ReleaseRows.of(lists.snapshot(request), path(request.query(), "service"))))),
            list("nodes", Shows.NO_DEFINITIONS)
                    .query(Parameter.flag("placed", "Add the largest tasks of each."))
                    .query(RESOURCES.stream()
                            .map(name -> new Parameter(name, "number", "Only agents that have so much free."))
                            .toArray(Parameter[]::new))
                    .by(page(
                            "host",
                            (lists, request) -> lists.nodes().thenApply(nodes -> nodes(nodes, request.query())))),
            list("tasks", Shows.NO_DEFINITIONS)
                    .query(Parameter.text("node", "The id of an agent."))
                    .by(page(
                            "name",
                            (lists, request) -> lists.nodes()
                                    .thenApply(nodes -> nodes.tasks(
                                            request.query().first("node").orElse(""))))),
            list("jobs", Shows.OWN)
                    .by(page(
                            "id",
                            (lists, request) -> lists.sources
                                    .jobs()
                                    .get()
                                    .thenApplyAsync(jobs -> JobRows.of(jobs, Sight.of(request))))),
            list("events", Shows.OWN)
                    .query(
                            Parameter.text("about", "The id of a service, job or agent."),
                            Parameter.flag("older", "Also read the files of the event log."))
                    .by(page("-number", (lists, request) -> lists.events(request.query(), Sight.of(request)))),
            list("health", Shows.NO_DEFINITIONS).by(from("-severity", "/system/health/v1/report", JsonRows::health)),
            list("vips", Shows.OWN)
                    .by(from("id", "/net/v1/vips/table", json -> JsonRows.of(json.path("vips"), "vip", "protocol"))),
            list("routes", Shows.OWN).by(from("id", "/net/v1/endpoints", json -> JsonRows.of(json.path("apps"), "id"))),
            list("roles", Shows.NO_DEFINITIONS)
                    .by(from("id", "/mesos/roles", json -> JsonRows.of(json.path("roles"), "name"))),
            list("users", Shows.NO_DEFINITIONS)
                    .by(from("id", "/acs/api/v1/users", json -> JsonRows.of(json.path("array"), "uid"))),
            list("audit", Shows.NO_DEFINITIONS)
                    .by(from("-time", "/system/v1/audit?last=1000", json -> JsonRows.of(json.path("audit")))),
            list("secrets", Shows.OWN)
                    .by(from(
                            "id",
                            "/secrets/v1/secret/default?list=true&details=true",
                            json -> JsonRows.secrets(json.path("secrets")))),
            list("tokens", Shows.NO_DEFINITIONS)
                    .query(Parameter.flag("all", "Those of all users."))
                    .by(page(
                            "-created",
                            (lists, request) -> lists.get(
                                            request,
                                            "/acs/api/v1/tokens?all="
                                                    + request.query().flag("all", false))
                                    .thenApply(json -> JsonRows.of(json.path("array"), "id")))));

    private final Sources sources;

    /** Another API has refused the request; its response is passed on. */
    static final class Refused extends HttpError {
        private static final long serialVersionUID = 1;

        private final transient HttpResponse response;

        Refused(HttpResponse response) {
            super(response.status(), "another API has refused the request");
            this.response = response;
        }

        @Override
        public HttpResponse answer() {
            return response;
        }
    }

    Lists(Sources sources) {
        this.sources = sources;
    }

    private static Route.Builder list(String name, Shows shows) {
        return Route.of(
                        name + "Page",
                        "GET",
                        OverviewApi.PATH + "/" + name,
                        Need.VIEW,
                        "Returns a page of " + name + ", if the caller may read their own API.")
                .shows(shows)
                .query(
                        WORDS,
                        Parameter.text("status", "Only rows with these statuses, separated by commas."),
                        Parameter.text("sort", "A column; with a minus before it, the largest first."),
                        Parameter.text("after", "The field next or previous of the last answer."),
                        Parameter.whole("limit", "At most so many rows: 100, up to 200."),
                        Parameter.flag("unpaged", "All rows in one response, whatever the limit."))
                .returns(200, "Page");
    }

    /** @param order the default of {@code sort} */
    private static Routes.Action<Lists> page(
            String order, BiFunction<Lists, HttpRequest, CompletionStage<List<Row>>> rows) {
        return (lists, request, path) -> {
            ListQuery query = ListQuery.of(request.query(), order);
            return rows.apply(lists, request)
                    .thenApply(all -> lists.answer(Page.of(all, query).json()));
        };
    }

    private static Routes.Action<Lists> from(String order, String path, Function<JsonNode, List<Row>> rows) {
        return page(order, (lists, request) -> lists.get(request, path).thenApply(rows));
    }

    /** Adds the time of the server, because that of a browser can be wrong. */
    HttpResponse answer(ObjectNode json) {
        json.put("now", sources.scheduler().get().clock().now().toString());
        return new HttpResponse.Full(
                200, Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"), Json.bytes(json));
    }

    List<Row> instances(HttpRequest request) {
        return InstanceRows.of(snapshot(request), path(request.query(), "service"));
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
        for (String name : RESOURCES) {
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
