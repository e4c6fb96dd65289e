package io.slipway.autoscale.measure;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.autoscale.rule.Load;
import io.slipway.autoscale.rule.Reading;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads the metrics of apps. A source that fails or is slow becomes a reading without data. On the loop only. */
public final class Measurements {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** For this long, apps on the same agent share its answer. */
    private static final Duration SHARED = Duration.ofSeconds(3);

    private static final double MIB = 1 << 20;
    private static final int MESSAGE_MAX = 400;

    private final EventLoop loop;
    private final Sources sources;
    private final Map<String, CompletableFuture<Map<String, Usage>>> agents = new HashMap<>();

    /** What a task has used until a time, or all tasks of an instance. */
    private record Usage(double atSeconds, double cpuSeconds, double memoryBytes) {
        static Usage read(JsonNode figures) {
            return new Usage(
                    figures.path("timestamp").asDouble(),
                    figures.path("cpus_user_time_secs").asDouble()
                            + figures.path("cpus_system_time_secs").asDouble(),
                    figures.path("mem_rss_bytes").asDouble());
        }

        /** An engine that fails or is slow gives zeros: they are not idle, and no base for the next rate. */
        boolean isReal() {
            return cpuSeconds > 0 || memoryBytes > 0;
        }

        Usage plus(Usage other) {
            return new Usage(atSeconds, cpuSeconds + other.cpuSeconds, memoryBytes + other.memoryBytes);
        }
    }

    /** @param loop completes all results */
    public Measurements(EventLoop loop, Sources sources) {
        this.loop = loop;
        this.sources = sources;
    }

    /** A reading for each metric of an app. */
    public CompletableFuture<List<Reading>> read(AppState state, Rates rates) {
        Autoscale policy = state.policy();
        List<AppState.Member> warm = state.readyAt(loop.clock().now().minusSeconds(policy.warmUpSeconds()));
        List<CompletableFuture<Reading>> readings = new ArrayList<>();
        Double cpu = policy.cpu();
        if (cpu != null) {
            readings.add(usage(warm)
                    .thenApply(used ->
                            average(Reading.Target.percent("cpu", cpu), state, warm, cpu(state.app(), used, rates))));
        }
        Double mem = policy.mem();
        if (mem != null) {
            readings.add(usage(warm)
                    .thenApply(used ->
                            average(Reading.Target.percent("mem", mem), state, warm, memory(state.app(), used))));
        }
        Double requests = policy.requestsPerInstance();
        if (requests != null) {
            readings.add(CompletableFuture.completedFuture(requests(state, requests, rates)));
        }
        Autoscale.Lag lag = policy.kafka();
        if (lag != null) {
            readings.add(orNoData("kafka", lag(lag, state.app().instances())));
        }
        Autoscale.Query query = policy.prometheus();
        if (query != null) {
            readings.add(orNoData(
                    "prometheus",
                    sources.prometheus().value(query.query()).thenApply(value -> query(query, value, state, warm))));
        }
        return CompletableFuture.allOf(readings.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> readings.stream().map(CompletableFuture::join).toList());
    }

    private static Reading average(
            Reading.Target target, AppState state, List<AppState.Member> counted, Map<String, Double> values) {
        if (state.app().instances() == 0) {
            return Reading.idle(target.metric());
        }
        Load load = state.load(counted, values);
        if (!load.measured().isEmpty()) {
            return Reading.average(target, load, state.app().instances());
        }
        return Reading.none(
                target.metric(),
                load.missing() > 0
                        ? "no instance has been measured yet, or their agents do not answer"
                        : load.warming() > 0
                                ? "no instance has been ready for "
                                        + state.policy().warmUpSeconds() + " s"
                                : "no instance is ready");
    }

    private static Map<String, Double> cpu(RunSpec app, Map<String, Usage> used, Rates rates) {
        Map<String, Rates.Sample> samples = new HashMap<>();
        used.forEach((task, figures) ->
                samples.put(task, new Rates.Sample(figures.atSeconds(), figures.cpuSeconds() * 100)));
        Map<String, Double> percent = rates.next("cpu", samples);
        percent.replaceAll((task, rate) -> rate / app.cpus());
        return percent;
    }

    private static Map<String, Double> memory(RunSpec app, Map<String, Usage> used) {
        Map<String, Double> percent = new HashMap<>();
        used.forEach((task, figures) -> percent.put(task, figures.memoryBytes() / MIB / app.mem() * 100));
        return percent;
    }

    /** The statistics of those tasks whose agents answer. */
    private CompletableFuture<Map<String, Usage>> usage(List<AppState.Member> tasks) {
        Map<String, Usage> used = new HashMap<>();
        return CompletableFuture.allOf(tasks.stream()
                        .map(task -> statistics(task.agent()).thenAccept(all -> {
                            if (all.keySet().containsAll(task.tasks())) {
                                task.tasks()
                                        .forEach(part -> used.merge(
                                                task.id(), Objects.requireNonNull(all.get(part)), Usage::plus));
                            }
                        }))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> used);
    }

    private CompletableFuture<Map<String, Usage>> statistics(String agent) {
        return agents.computeIfAbsent(agent, id -> {
            EventLoop.Timer _ = loop.schedule(SHARED, () -> agents.remove(id));
            return limited(
                    sources.agents()
                            .apply(id)
                            .thenCompose(api -> new LoopbackTransport(api.orElseThrow())
                                    .send(HttpRequest.get("/monitor/statistics")))
                            .thenApply(Measurements::byTask),
                    why -> Map.of());
        });
    }

    private static Map<String, Usage> byTask(HttpResponse.Full response) {
        Map<String, Usage> tasks = new HashMap<>();
        for (JsonNode task : Json.parse(response.body())) {
            Usage usage = Usage.read(task.path("statistics"));
            if (usage.isReal()) {
                tasks.put(task.path("source").asText(), usage);
            }
        }
        return tasks;
    }

    /** Requests count from the start of an instance: they are work that the others do not get. */
    private Reading requests(AppState state, double target, Rates rates) {
        List<AppState.Member> ready = state.readyAt(Instant.MAX);
        double seconds = loop.clock().nanoTime() / 1e9;
        Map<String, Rates.Sample> samples = new HashMap<>();
        for (AppState.Member task : ready) {
            if (sources.proxies().isCounted(List.of(task.id()))) {
                samples.put(
                        task.id(),
                        new Rates.Sample(
                                seconds, sources.proxies().counts(task.id()).requests()));
            }
        }
        Map<String, Double> values = rates.next("requests", samples);
        if (!ready.isEmpty() && values.isEmpty()) {
            return Reading.none(
                    "requestsPerInstance",
                    samples.isEmpty()
                            ? "no API port or edge reports requests to its instances"
                            : "counting has just begun");
        }
        return average(Reading.Target.of("requestsPerInstance", "/s", target), state, ready, values);
    }

    private CompletableFuture<Reading> lag(Autoscale.Lag lag, int instances) {
        String path = "/services" + lag.service() + "/v1/show/lag?topic=" + lag.topic() + "&group=" + lag.group();
        return sources.services().send(HttpRequest.get(path)).thenApply(response -> {
            JsonNode json = response.text().startsWith("{") ? Json.parse(response.body()) : Json.object();
            if (response.status() == 200 && json.path("lag").isNumber()) {
                return Reading.lag(
                        json.path("lag").asDouble(), json.path("partitions").asInt(), lag.lagPerInstance(), instances);
            }
            throw new IllegalStateException(lag.service() + ": "
                    + json.path("message").asText("it reports no lag; name a Kafka service, and update its package"));
        });
    }

    private static Reading query(
            Autoscale.Query query, OptionalDouble result, AppState state, List<AppState.Member> warm) {
        double value = result.orElse(-1);
        if (value < 0) {
            return Reading.none(
                    "prometheus",
                    result.isEmpty()
                            ? "the query has no value; add 'or vector(0)' if that means no load"
                            : "the query returns " + value + ", expected 0 or more");
        }
        if (query.total()) {
            return Reading.total(
                    "prometheus", value, query.target(), state.app().instances());
        }
        Map<String, Double> values = new HashMap<>();
        warm.forEach(task -> values.put(task.id(), value));
        return average(Reading.Target.of("prometheus", "", query.target()), state, warm, values);
    }

    private CompletableFuture<Reading> orNoData(String metric, CompletionStage<Reading> reading) {
        return limited(reading, why -> Reading.none(metric, why));
    }

    /** Completes on the loop, and in time. */
    private <T> CompletableFuture<T> limited(CompletionStage<T> answer, Function<String, T> otherwise) {
        CompletableFuture<T> result = new CompletableFuture<>();
        EventLoop.Timer late = loop.schedule(
                LIMIT, () -> result.complete(otherwise.apply("no answer within " + LIMIT.toSeconds() + " s")));
        answer.whenCompleteAsync(
                (value, failure) -> {
                    late.cancel();
                    result.complete(failure == null ? value : otherwise.apply(message(failure)));
                },
                loop);
        return result;
    }

    /** The text of a failure, short enough for the log. */
    public static String message(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String text = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return text.length() <= MESSAGE_MAX ? text : text.substring(0, MESSAGE_MAX) + "...";
    }
}
