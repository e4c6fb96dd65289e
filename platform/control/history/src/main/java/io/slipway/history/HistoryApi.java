package io.slipway.history;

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
import io.slipway.http.PathParameters;
import io.slipway.http.Peer;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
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

/** {@code /slipway/v1/history}. See {@code docs/cluster/history.md}. Thread-safe. */
public final class HistoryApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/history";
    private static final String CHARTS = PATH + "/(cluster|(services|nodes|releases)/.*)";
    static final String FILES = PATH + "/files";
    static final Headers BINARY = Headers.of("Content-Type", "application/octet-stream");

    /** What it serves. */
    public static final Component COMPONENT = Component.of("history", PATH)
            .serves(
                    "GET PUT",
                    FILES + "/**",
                    Need.NODE,
                    "copies of the history between masters; with TLS only for them")
            .serves("GET", PATH + "/**", Need.VIEW, "the last 24 hours")
            .followers("GET HEAD", CHARTS, Follower.READ)
            .shows(CHARTS, Shows.OWN);

    private static final Duration BEFORE_RELEASE = Duration.ofMinutes(5);
    private static final String OWN_PROCESS = HttpRequest.get(FILES).remoteAddress();
    private static final int REQUESTS_MAX = 32;

    private final HistoryStore store;
    private final Sources sources;
    private final Clock clock;
    private final boolean tls;
    private final Router router = new Router();
    private final Semaphore open = new Semaphore(REQUESTS_MAX);

    private interface Action {
        HttpResponse run(HttpRequest request, PathParameters path) throws IOException;
    }

    HistoryApi(HistoryStore store, Sources sources, Clock clock, boolean tls) {
        this.tls = tls;
        this.store = store;
        this.sources = sources;
        this.clock = clock;
        on(
                "GET",
                PATH + "/cluster",
                (request, path) ->
                        json(chart(request, "cluster", Row.CLUSTER, Set.of(Figure.TASK_MEMORY, Figure.TASK_LIMIT))));
        on("GET", PATH + "/services/{id...}", (request, path) -> json(service(request, path.get("id"))));
        on("GET", PATH + "/nodes/{id}", (request, path) -> json(node(request, path.get("id"))));
        on("GET", PATH + "/releases/{release}", (request, path) -> json(release(request, path.get("release"))));
        on("GET", FILES, (request, path) -> json(store.inventory()));
        on(
                "GET",
                FILES + "/{name}",
                (request, path) -> new HttpResponse.Full(
                        200,
                        BINARY,
                        store.file(path.get("name"))
                                .orElseThrow(
                                        () -> new ApiError(404, "The history has no file " + path.get("name") + "."))));
        on("PUT", FILES + "/{name}", (request, path) -> {
            store.add(path.get("name"), request.body());
            return HttpResponse.empty(204);
        });
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /** A follower also shows its certificate when it forwards for a client, but then it adds that client's address. */
    private static boolean isFromMaster(HttpRequest request) {
        return request.peer().filter(peer -> peer.role() == Peer.Role.MASTER).isPresent()
                && request.headers().all("X-Forwarded-For").stream().allMatch(OWN_PROCESS::equals);
    }

    private Action forMasters(Action action) {
        return (request, path) -> !tls || isFromMaster(request)
                ? action.run(request, path)
                : HttpResponse.message(403, "Only masters may copy the history's files. Read " + PATH + "/cluster.");
    }

    private void on(String method, String template, Action action) {
        Action checked = template.startsWith(FILES) ? forMasters(action) : action;
        router.on(
                method,
                template,
                (request, path) -> open.tryAcquire()
                        ? CompletableFuture.supplyAsync(() -> answer(checked, request, path), Blocking.THREADS)
                        : CompletableFuture.completedFuture(HttpResponse.message(
                                503, "The history is busy with " + REQUESTS_MAX + " requests. Try again.")));
    }

    private HttpResponse answer(Action action, HttpRequest request, PathParameters path) {
        try {
            return action.run(request, path);
        } catch (ApiError e) {
            return HttpResponse.json(e.status(), Json.bytes(e.body()));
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
        Chart.Axis axis = new Chart.Axis(window.span(), found.step());
        Row row = found.rows().get(0);
        Sight sight = Sight.of(request);
        return axis.chart(
                id,
                axis.series(row.points(), without),
                null,
                row.marks().stream().filter(mark -> sight.sees(mark.service())));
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
        Chart.Axis axis = new Chart.Axis(window.span(), found.step());
        Set<Figure> without = Set.of(Figure.WANTED);
        return axis.chart(
                service,
                axis.series(found.rows().get(2).points(), without),
                axis.series(old, without),
                whole.marks().stream());
    }
}
