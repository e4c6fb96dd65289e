package io.slipway.history;

import io.slipway.client.History.Chart;
import io.slipway.endpoints.Proxies;
import io.slipway.history.measure.Round;
import io.slipway.history.series.Figure;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.history.store.DamagedSegment;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.master.view.MasterView;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.release.Release;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** {@code /slipway/v1/history}. See {@code docs/cluster/monitoring.md}. Thread-safe. */
public final class HistoryApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/history";
    static final String FILES = PATH + "/files";
    static final Headers BINARY = Headers.of("Content-Type", "application/octet-stream");

    private static final Routes<HistoryApi> ROUTES = Routes.of(
            ofChart("getClusterHistory", "/cluster", "the cluster")
                    .by((api, request, path) -> api.answer(() -> json(api.chart(
                            request, "cluster", Row.CLUSTER, Set.of(Figure.TASK_MEMORY, Figure.TASK_LIMIT))))),
            ofChart("getServiceHistory", "/services/{id...}", "an app or pod")
                    .by((api, request, path) -> api.answer(() -> json(api.service(request, path.get("id"))))),
            ofChart("getNodeHistory", "/nodes/{id}", "a node")
                    .by((api, request, path) -> api.answer(() -> json(api.node(request, path.get("id"))))),
            ofChart("getReleaseHistory", "/releases/{release}", "a release")
                    .query(Parameter.text("service", "One of its apps, if it has several."))
                    .by((api, request, path) -> api.answer(() -> json(api.release(request, path.get("release"))))),
            Route.of(
                            "listHistoryFiles",
                            "GET",
                            FILES,
                            Need.NODE,
                            "Lists the history's files; with TLS only for masters.")
                    .by((api, request, path) -> api.forMasters(request, () -> json(api.store.inventory()))),
            Route.of("getHistoryFile", "GET", FILES + "/{name}", Need.NODE, "Returns one of them.")
                    .by((api, request, path) -> api.forMasters(request, () -> api.file(path.get("name")))),
            Route.of("putHistoryFile", "PUT", FILES + "/{name}", Need.NODE, "Adds one of them.")
                    .by((api, request, path) -> api.forMasters(request, () -> {
                        api.store.add(path.get("name"), request.body());
                        return HttpResponse.empty(204);
                    })));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("history", PATH).serves(ROUTES);

    private static final Duration BEFORE_RELEASE = Duration.ofMinutes(5);
    private static final String OWN_PROCESS = HttpRequest.get(FILES).remoteAddress();
    private static final int REQUESTS_MAX = 32;

    private final HistoryStore store;
    private final Sources sources;
    private final Clock clock;
    private final boolean tls;
    private final Router router = ROUTES.router(this);
    private final Semaphore open = new Semaphore(REQUESTS_MAX);

    private interface Action {
        HttpResponse run() throws IOException;
    }

    HistoryApi(HistoryStore store, Sources sources, Clock clock, boolean tls) {
        this.tls = tls;
        this.store = store;
        this.sources = sources;
        this.clock = clock;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /**
     * A follower also shows its certificate when it forwards for a client, but then it adds that client's address.
     */
    private static boolean isFromMaster(HttpRequest request) {
        return request.peer().filter(peer -> peer.role() == Peer.Role.MASTER).isPresent()
                && request.headers().all("X-Forwarded-For").stream().allMatch(OWN_PROCESS::equals);
    }

    private static Route.Builder ofChart(String name, String path, String subject) {
        return Route.of(name, "GET", PATH + path, Need.VIEW, "Returns up to 24 hours of " + subject + ".")
                .follower(Follower.READ)
                .shows(Shows.OWN)
                .query(
                        Parameter.text("since", "How long ago it begins, such as 90m, or a time."),
                        Parameter.text("until", "The same for its end."),
                        Parameter.whole("points", "At most so many points; 400 without it."))
                .returns(200, Chart.class);
    }

    private CompletionStage<HttpResponse> forMasters(HttpRequest request, Action action) {
        return answer(() -> !tls || isFromMaster(request)
                ? action.run()
                : HttpResponse.message(403, "Only masters may copy the history's files. Read " + PATH + "/cluster."));
    }

    private HttpResponse file(String name) throws IOException {
        return new HttpResponse.Full(
                200,
                BINARY,
                store.file(name).orElseThrow(() -> new ApiError(404, "The history has no file " + name + ".")));
    }

    private CompletionStage<HttpResponse> answer(Action action) {
        return open.tryAcquire()
                ? CompletableFuture.supplyAsync(() -> run(action), Blocking.THREADS)
                : CompletableFuture.completedFuture(HttpResponse.message(
                        503, "The history is busy with " + REQUESTS_MAX + " requests. Try again."));
    }

    private HttpResponse run(Action action) {
        try {
            return action.run();
        } catch (ApiError e) {
            return Routes.answerTo(e);
        } catch (IOException e) {
            return HttpResponse.message(
                    e instanceof DamagedSegment ? 400 : 503, "The history cannot answer: " + e.getMessage());
        } finally {
            open.release();
        }
    }

    private static HttpResponse json(Object value) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(value));
    }

    private Chart chart(HttpRequest request, String id, String key, Set<Figure> without) throws IOException {
        Window window = Window.of(request.query(), clock.now());
        HistoryStore.Found found = read(List.of(key), window);
        ChartAxis axis = new ChartAxis(window.span(), found.step());
        Row row = found.rows().get(0);
        Sight sight = Sight.of(request);
        return axis.chart(
                id,
                axis.series(key.equals(Row.service(id)) ? seen(row.points(), sight, id) : row.points(), without),
                null,
                row.marks().stream().filter(mark -> sight.at(mark.time()).sees(mark.service())));
    }

    /** A mark is stored with the first round after it. */
    private HistoryStore.Found read(List<String> keys, Window window) throws IOException {
        return store.read(
                keys, new Span(window.span().start(), window.span().length() + Span.FIVE_MINUTES), window.step());
    }

    private boolean isRecorded(String key) throws IOException {
        Span day = new Span(Span.round(clock.now()) - Span.DAY, Span.DAY + 1);
        return !store.read(List.of(key), day, Span.HOUR).rows().get(0).points().isEmpty();
    }

    private static PathId serviceId(HttpRequest request, String text) {
        PathId id = PathId.absolute(text);
        if (id.isRoot()) {
            throw ApiError.badRequest("Name an app or a pod, such as /shop/web.");
        } else if (!Sight.of(request).sees(id.toString())) {
            throw new ApiError(403, Sight.hidden("The history of " + id));
        }
        return id;
    }

    private Chart service(HttpRequest request, String text) throws IOException {
        PathId id = serviceId(request, text);
        String key = Row.service(id.toString());
        if (sources.scheduler().get().root().runSpec(id).isEmpty() && !isRecorded(key)) {
            throw new ApiError(
                    404, "There was no app or pod " + id + " in the last 24 hours. 'slipway app list' shows the apps.");
        }
        return chart(request, id.toString(), key, Set.of());
    }

    private Chart node(HttpRequest request, String name) throws IOException {
        List<String> ids = sources
                .master()
                .get()
                .thenApply(HistoryApi::hosts)
                .orTimeout(5, TimeUnit.SECONDS)
                .exceptionally(notLeading -> Map.of())
                .join()
                .entrySet()
                .stream()
                .filter(node -> node.getKey().equals(name) || node.getValue().equals(name))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (ids.size() > 1) {
            throw ApiError.badRequest(name + " has several agents. Name one of them: " + String.join(", ", ids));
        } else if (ids.isEmpty() && !isRecorded(Row.node(name))) {
            throw new ApiError(
                    404,
                    "There is no node " + name
                            + ". 'slipway node list' shows the nodes; name a removed one by its id.");
        }
        String id = ids.isEmpty() ? name : ids.get(0);
        return chart(request, id, Row.node(id), Set.of(Figure.TASK_MEMORY, Figure.TASK_LIMIT, Figure.WANTED));
    }

    /** By the ids of agents. Those that have gone silent are asked for most. */
    private static Map<String, String> hosts(MasterView view) {
        Map<String, String> hosts = new HashMap<>();
        view.agents()
                .forEach(agent -> hosts.put(agent.id().value(), agent.info().hostname()));
        view.awaited().forEach((id, agent) -> hosts.put(id.value(), agent.hostname()));
        view.unreachable()
                .forEach(lost ->
                        hosts.put(String.valueOf(lost.info().id()), lost.info().hostname()));
        return hosts;
    }

    private Chart release(HttpRequest request, String id) throws IOException {
        Release release = sources.scheduler().get().within(Sight.of(request)).releases().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiError.unknownRelease(id));
        Set<PathId> apps = release.plan().apps().keySet();
        String service = request.query()
                .first("service")
                .filter(text -> !text.isEmpty())
                .map(text -> serviceId(request, text))
                .or(() -> apps.stream().filter(only -> apps.size() == 1).findFirst())
                .filter(apps::contains)
                .orElseThrow(() -> ApiError.badRequest("Name one of the release's services: "
                        + Proxies.listed(apps.stream().map(PathId::toString).toList()) + "."))
                .toString();
        Instant started = release.plan().startedAt();
        Instant now = clock.now();
        Window window = Window.of(
                request.query(),
                now,
                started.minus(BEFORE_RELEASE),
                release.status().state().isEnd() ? release.status().since().plus(Round.AFTER_RELEASE) : now);
        HistoryStore.Found found =
                read(List.of(Row.service(service), Row.side(id, service, false), Row.side(id, service, true)), window);
        Row whole = found.rows().get(0);
        // Until the release began, all instances were old ones.
        Map<Long, Point> old = new HashMap<>(whole.points()
                .headMap(Span.around(Span.round(started) + 1, found.step()).start()));
        old.putAll(found.rows().get(1).points());
        ChartAxis axis = new ChartAxis(window.span(), found.step());
        Set<Figure> without = Set.of(Figure.WANTED);
        return axis.chart(
                service,
                axis.series(found.rows().get(2).points(), without),
                axis.series(seen(old, Sight.of(request), service), without),
                whole.marks().stream()
                        .filter(mark -> Sight.of(request).at(mark.time()).sees(service)));
    }

    /** Leaves out the points of an earlier team of the same name. */
    private static Map<Long, Point> seen(Map<Long, Point> points, Sight sight, String service) {
        Map<Long, Point> own = new HashMap<>(points);
        own.keySet()
                .removeIf(round -> !sight.at(Instant.ofEpochSecond(round * Span.ROUND_SECONDS))
                        .sees(service));
        return own;
    }
}
