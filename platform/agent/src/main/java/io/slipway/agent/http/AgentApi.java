package io.slipway.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.exec.ExecApi;
import io.slipway.agent.exec.ExecSessions;
import io.slipway.agent.exec.ForwardApi;
import io.slipway.agent.pressure.MachineReader;
import io.slipway.http.HealthPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.ProcessPage;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The agent's API: {@code /state}, {@code /containers}, {@code /monitor/statistics}, {@code /health} and {@code
 * /metrics/snapshot}, also below {@code /slave(1)} as in Mesos; {@code /api/v1}, {@code /exec}, {@code /files/*},
 * {@code /metrics}, and the agent's part of {@code /system/health/v1}. Thread-safe.
 */
public final class AgentApi {
    /** The role for which a public agent reserves its resources. */
    public static final String PUBLIC_ROLE = "slave_public";

    private static final int HEALTHY = 200;

    private final Supplier<CompletableFuture<AgentSnapshot>> snapshots;
    private final FilesApi files;
    private final ExecApi exec;
    private final Executor blocking;
    private final Clock clock;
    private final MetricsPage metrics;

    /**
     * @param snapshots take the agent's present state
     * @param execs the commands that people run in tasks
     * @param blocking for reading files
     * @param metrics those of the agent's process
     */
    public AgentApi(
            Supplier<CompletableFuture<AgentSnapshot>> snapshots,
            FilesApi files,
            ExecSessions execs,
            Executor blocking,
            Clock clock,
            Metrics metrics) {
        this.snapshots = snapshots;
        this.files = files;
        this.exec = new ExecApi(execs, task -> snapshots.get().thenApply(snapshot -> snapshot.containerOf(task)));
        this.blocking = blocking;
        this.clock = clock;
        this.metrics = new MetricsPage(metrics);
    }

    /**
     * The handler for all paths.
     *
     * @param more add further routes
     */
    public HttpHandler handler(List<Consumer<Router>> more) {
        Router router = new Router();
        exec.register(router);
        new ForwardApi(exec.sessions(), task -> snapshots.get().thenApply(snapshot -> snapshot.portsOf(task)))
                .register(router);
        files.register(router, blocking);
        more.forEach(part -> part.accept(router));
        AgentCalls calls = new AgentCalls(snapshots, files, blocking, clock);
        for (String prefix : List.of("", "/slave(1)")) {
            router.on("POST", prefix + "/api/v1", (request, path) -> calls.handle(request))
                    .on("GET", prefix + "/state", (request, path) -> state())
                    .on("GET", prefix + "/state.json", (request, path) -> state())
                    .on("GET", prefix + "/containers", (request, path) -> containers())
                    .on(
                            "GET",
                            prefix + "/monitor/statistics",
                            (request, path) -> statistics(request.query().flag("machine", false)))
                    .on("GET", prefix + "/metrics/snapshot", (request, path) -> metricsSnapshot())
                    .on("GET", prefix + "/health", (request, path) -> done(HttpResponse.empty(HEALTHY)));
        }
        ProcessPage process = new ProcessPage();
        return router.on("GET", "/system/health/v1", (request, path) -> health())
                .on("GET", "/system/process", (request, path) -> process.handle(request))
                .on("GET", "/metrics", (request, path) -> metrics.handle(request))
                .on("GET", "/metrics/prometheus", (request, path) -> metrics.handle(request))
                .on("GET", "/files/debug", (request, path) -> CompletableFuture.supplyAsync(files::debug, blocking));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }

    private CompletionStage<HttpResponse> health() {
        return snapshots.get().thenApply(snapshot -> {
            AgentInfo info = snapshot.info();
            AgentId id = info.id();
            boolean isPublic = info.resources().roles().contains(PUBLIC_ROLE);
            return new HealthPage(
                            info.hostname(),
                            info.hostname(),
                            info.release(),
                            isPublic ? "agent_public" : "agent",
                            id == null ? "" : id.value())
                    .answer(snapshot.units());
        });
    }

    private CompletionStage<HttpResponse> metricsSnapshot() {
        return snapshots.get().thenApply(snapshot -> {
            ObjectNode values = Json.object();
            MesosMetrics.of(snapshot, clock.now()).forEach(values::put);
            return json(values);
        });
    }

    private CompletionStage<HttpResponse> state() {
        return snapshots.get().thenApply(snapshot -> json(StateJson.state(snapshot)));
    }

    private CompletionStage<HttpResponse> containers() {
        return snapshots.get().thenCompose(Measured::all).thenApply(measured -> {
            ArrayNode all = Json.array();
            for (Measured one : measured) {
                ObjectNode json = StateJson.container(one.task());
                json.set("statistics", StateJson.statistics(one.usage(), clock.now(), one.task()));
                all.add(json);
            }
            return json(all);
        });
    }

    /** @param machine adds an element for the whole machine, which clients of Mesos do not expect */
    private CompletionStage<HttpResponse> statistics(boolean machine) {
        CompletableFuture<ArrayNode> first = machine
                ? CompletableFuture.supplyAsync(AgentApi::machine, blocking)
                : CompletableFuture.completedFuture(Json.array());
        return snapshots.get().thenCompose(Measured::all).thenCombine(first, (measured, all) -> {
            for (Measured one : measured) {
                ObjectNode json = StateJson.executor(one.task());
                json.set("statistics", StateJson.statistics(one.usage(), clock.now(), one.task()));
                all.add(json);
            }
            return json(all);
        });
    }

    private static ArrayNode machine() {
        return Json.array()
                .add(JsonCodec.PLAIN.tree(
                        Map.of("machine", MachineReader.of(Path.of("/")).use())));
    }

    private static HttpResponse json(JsonNode json) {
        return HttpResponse.json(200, Json.bytes(json));
    }
}
