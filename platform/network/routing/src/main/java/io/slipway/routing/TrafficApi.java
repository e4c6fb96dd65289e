package io.slipway.routing;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Refusal;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LongPolls;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The leader's side of the reports of proxies. The response to a report names the tasks for the next one, and comes
 * when that is due. Thread-safe.
 */
public final class TrafficApi implements HttpHandler, AutoCloseable {
    private static final String PREFIX = "/net/v1/traffic";
    static final String NODE = PREFIX + "/node";
    private static final String BALANCER = PREFIX + "/balancer";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("traffic", PREFIX)
            .serves("POST", NODE, Need.NODE, "reports of front doors and virtual IPs")
            .serves("POST", BALANCER, Need.BALANCER, "reports of load balancers");

    private static final Duration AWAITED = Duration.ofMillis(200);
    private static final Duration COUNTING = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** In a large cluster each proxy reports less often, so that the leader gets about 500 reports per second. */
    private static final Duration PER_PROXY = Duration.ofMillis(2);

    private static final int NAME_MAX = 255;

    private final Proxies proxies;
    private final Map<ProxyKind, LongPolls> waiting = new EnumMap<>(ProxyKind.class);
    private volatile boolean closed;

    /** Gives the reports to {@code proxies}. */
    public TrafficApi(Proxies proxies) {
        this.proxies = proxies;
        Stream.of(ProxyKind.values()).forEach(kind -> waiting.put(kind, new LongPolls()));
        proxies.onChange(kind -> waiting(kind).wake());
    }

    private LongPolls waiting(ProxyKind kind) {
        return Objects.requireNonNull(waiting.get(kind));
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        if (!request.method().equals("POST") || !List.of(NODE, BALANCER).contains(request.path())) {
            return CompletableFuture.completedStage(HttpResponse.message(404, "expected POST " + BALANCER));
        } else if (closed) {
            return CompletableFuture.completedStage(HttpResponse.message(503, "this master is stopping"));
        }
        try {
            JsonPart report = JsonPart.root(Json.parse(request.body()));
            return take(
                    report, request.path().equals(NODE) ? report.get("kind").choice(ProxyKind.class) : ProxyKind.EDGE);
        } catch (JsonException e) {
            return CompletableFuture.completedStage(HttpResponse.message(400, "not a report: " + e.getMessage()));
        }
    }

    private CompletionStage<HttpResponse> take(JsonPart report, ProxyKind kind) {
        String id = kind + " " + name(report.get("id"));
        Map<String, TaskTraffic> all = new HashMap<>();
        report.list("tasks", TrafficApi::task).forEach(task -> all.put(task.getKey(), task.getValue()));
        Map<String, TaskTraffic> tasks = proxies.ledger().report(id, kind, all, proxies.wanted(kind));
        Duration pause = switch (proxies.report(id, name(report.get("host")), kind, tasks, about(report))) {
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
            return HttpResponse.json(200, Json.bytes(Json.object().set("tasks", Json.texts(next))));
        });
    }

    private static Proxies.About about(JsonPart report) {
        return new Proxies.About(
                report.get("task", JsonPart::text, ""),
                report.list(
                        "refused",
                        one -> new Refusal(
                                one.get("app").text(),
                                one.get("configuredAt").text(),
                                one.get("reason").text())),
                report.list(
                        "faults",
                        one -> new Proxies.Fault(
                                one.get("app").text(),
                                one.get("reason").text(),
                                one.get("critical", JsonPart::bool, false))));
    }

    private static String name(JsonPart json) {
        if (json.text().isEmpty() || json.text().length() > NAME_MAX) {
            throw json.wrong("expected 1 to " + NAME_MAX + " characters");
        }
        return json.text();
    }

    private static Map.Entry<String, TaskTraffic> task(JsonPart json) {
        return Map.entry(
                json.get("task").text(),
                new TaskTraffic(
                        (int) Math.min(Endpoint.WEIGHT_MAX, count(json, "weight")),
                        count(json, "open"),
                        new Counts(count(json, "requests"), count(json, "errors"), count(json, "millis"))));
    }

    private static long count(JsonPart task, String name) {
        long count = task.get(name).whole();
        if (count < 0) {
            throw task.get(name).wrong("expected 0 or more");
        }
        return count;
    }

    /** Answers the reports that wait, which would delay the end of the server. */
    @Override
    public void close() {
        closed = true;
        waiting.values().forEach(LongPolls::wake);
    }
}
