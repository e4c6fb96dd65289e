package io.slipway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Balancers;
import io.slipway.endpoints.Answers;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Refusal;
import io.slipway.endpoints.RouteAnswers;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LongPolls;
import io.slipway.http.ParsedBody;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.JsonForms;
import io.slipway.runtime.health.AddressHolders;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The leader's side of the reports of proxies. The response to a report names the tasks for the next one, and comes
 * when that is due. Thread-safe.
 */
public final class TrafficApi implements HttpHandler, AutoCloseable {
    private static final String PREFIX = "/net/v1/traffic";
    static final String NODE = PREFIX + "/node";
    private static final String BALANCER = PREFIX + "/balancer";

    private static final Routes<TrafficApi> ROUTES = Routes.of(
            Route.of("reportNodeTraffic", "POST", NODE, Need.NODE, "Takes the report of an API port or of virtual IPs.")
                    .by((api, request, path) -> api.receive(request, TrafficApi::kind)),
            Route.of("reportTraffic", "POST", BALANCER, Need.BALANCER, "Takes the report of a load balancer.")
                    .reads(Balancers.Report.class)
                    .returns(200, Balancers.Wanted.class)
                    .by((api, request, path) -> api.receive(request, report -> ProxyKind.EDGE)));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("traffic", PREFIX).serves(ROUTES);

    private static final JsonCodec JSON = new JsonCodec(JsonForms.LONG_OR_TEXT);
    private static final Duration AWAITED = Duration.ofMillis(200);
    private static final Duration COUNTING = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** In a large cluster each proxy reports less often, so that the leader gets about 500 reports per second. */
    private static final Duration PER_PROXY = Duration.ofMillis(2);

    private final Router router = ROUTES.router(this);
    private final Proxies proxies;
    private final Clock clock;
    private final AddressHolders holders = new AddressHolders(IDLE.plus(Proxies.SILENCE));
    private final Map<ProxyKind, LongPolls> waiting = new EnumMap<>(ProxyKind.class);
    private volatile boolean closed;

    /** Gives the reports to {@code proxies}. */
    public TrafficApi(Proxies proxies, Clock clock) {
        this.clock = clock;
        this.proxies = proxies;
        Stream.of(ProxyKind.values()).forEach(kind -> waiting.put(kind, new LongPolls()));
        proxies.onChange(kind -> waiting(kind).wake());
    }

    private LongPolls waiting(ProxyKind kind) {
        return Objects.requireNonNull(waiting.get(kind));
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return router.handle(request).thenApply(response -> response);
    }

    private CompletionStage<HttpResponse> receive(HttpRequest request, Function<Balancers.Report, ProxyKind> kind) {
        if (closed) {
            return CompletableFuture.completedStage(HttpResponse.message(503, "this master is stopping"));
        }
        try {
            Balancers.Report report =
                    JSON.read(ParsedBody.take(request, JsonNode.class, Json::parse), Balancers.Report.class);
            return take(report, kind.apply(report));
        } catch (JsonException e) {
            return CompletableFuture.completedStage(HttpResponse.message(400, "not a report: " + e.getMessage()));
        }
    }

    private CompletionStage<HttpResponse> take(Balancers.Report report, ProxyKind kind) {
        String id = kind + " " + report.id();
        Map<String, TaskTraffic> all = new HashMap<>();
        report.tasks().forEach(task -> all.put(task.task(), traffic(task)));
        Map<String, TaskTraffic> tasks = proxies.ledger().report(id, kind, all, proxies.wanted(kind));
        proxies.routes().add(kind == ProxyKind.EDGE ? routes(report) : List.of());
        String floating = kind == ProxyKind.EDGE ? report.floating().orElse("") : "";
        holders.hear(id, report.host(), report.holds().orElse(false) ? floating : "", clock.nanoTime());
        Duration pause = switch (proxies.report(id, report.host(), kind, tasks, about(report))) {
            case AWAITED -> AWAITED;
            case COUNTING -> COUNTING;
            case IDLE -> IDLE;
        };
        Duration least = PER_PROXY.multipliedBy(proxies.size());
        Duration limit = Collections.max(List.of(least, proxies.wanted(kind).equals(tasks.keySet()) ? pause : least));
        proxies.answers(id, limit);
        CompletableFuture<Boolean> spaced =
                new CompletableFuture<Boolean>().completeOnTimeout(true, least.toMillis(), TimeUnit.MILLISECONDS);
        return waiting(kind).await(limit).thenCombineAsync(spaced, (woken, waited) -> {
            proxies.answers(id, Duration.ZERO);
            Set<String> next = new LinkedHashSet<>(proxies.wanted(kind));
            next.addAll(proxies.ledger().ask(id));
            Optional<List<String>> rivals =
                    Optional.of(holders.rivals(floating, clock.nanoTime())).filter(hosts -> !hosts.isEmpty());
            return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Balancers.Wanted(List.copyOf(next), rivals)));
        });
    }

    private static ProxyKind kind(Balancers.Report report) {
        return Stream.of(ProxyKind.values())
                .filter(kind -> report.kind().equals(Optional.of(kind.name())))
                .findFirst()
                .orElseThrow(() -> new JsonException("kind", "expected FRONT_DOOR or VIP"));
    }

    private static TaskTraffic traffic(Balancers.TaskTraffic task) {
        return new TaskTraffic(
                (int) Math.min(Endpoint.WEIGHT_MAX, task.weight()),
                task.open(),
                new Counts(task.requests(), task.errors(), task.millis()));
    }

    private static List<RouteAnswers.Report> routes(Balancers.Report report) {
        return report.routes().stream()
                .map(one -> new RouteAnswers.Report(
                        one.app(),
                        one.route(),
                        new Answers(
                                one.answers().good(),
                                one.answers().rejected(),
                                one.answers().failed()),
                        one.open()))
                .toList();
    }

    private static Proxies.About about(Balancers.Report report) {
        return new Proxies.About(
                report.task().orElse(""),
                report.refused().stream()
                        .map(one -> new Refusal(one.app(), one.configuredAt(), one.reason()))
                        .toList(),
                report.faults().stream()
                        .map(one -> new Proxies.Fault(
                                one.app(),
                                one.reason(),
                                one.critical().orElse(false),
                                one.code(),
                                one.service(),
                                one.claim()))
                        .toList(),
                report.backends().stream()
                        .map(one -> new Proxies.Backends(one.app(), one.failure()))
                        .toList());
    }

    /** Answers the reports that wait, which would delay the end of the server. */
    @Override
    public void close() {
        closed = true;
        waiting.values().forEach(LongPolls::wake);
    }
}
