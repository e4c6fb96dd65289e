package io.slipway.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.slipway.agent.pressure.MachineReader;
import io.slipway.agent.pressure.Reading;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.runtime.time.Clock;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** {@code /metrics/v0}: the machine and its containers, for {@code dcos node metrics} and {@code dcos task metrics}. */
public record DcosMetrics(
        Supplier<CompletableFuture<AgentSnapshot>> snapshots, MachineReader machine, Executor blocking, Clock clock) {
    /** Adds its routes. */
    public void register(Router router) {
        router.on("GET", "/metrics/v0/node", (request, path) -> snapshots.get().thenApplyAsync(this::node, blocking))
                .on(
                        "GET",
                        "/metrics/v0/containers",
                        (request, path) -> measured()
                                .thenApply(all -> json(Json.texts(
                                        all.stream().map(DcosMetrics::id).toList()))))
                .on("GET", "/metrics/v0/containers/{id}", (request, path) -> container(path.get("id")))
                // Tasks have no place to send metrics of their own to.
                .on(
                        "GET",
                        "/metrics/v0/containers/{id}/app",
                        (request, path) -> CompletableFuture.completedStage(HttpResponse.empty(204)));
    }

    private CompletableFuture<List<Measured>> measured() {
        return snapshots.get().thenCompose(Measured::all);
    }

    private static String id(Measured measured) {
        return measured.task().record().containerId().value();
    }

    private HttpResponse node(AgentSnapshot snapshot) {
        Reading now = machine.read();
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        ObjectNode json = Json.object();
        add(json, "cpu.cores", system.getAvailableProcessors(), "count");
        add(json, "cpu.total", Math.max(0, system.getCpuLoad()) * 100, "percent");
        add(json, "load.1min", Math.max(0, system.getSystemLoadAverage()), "count");
        add(json, "memory.total", now.memoryTotal(), "bytes");
        add(json, "memory.free", now.memoryLeft(), "bytes");
        add(json, "process.count", now.pidsTotal() - now.pidsLeft(), "count");
        // Clients look for the root; it stands for the disk of the work folder.
        Map.of("total", now.diskTotal(), "used", now.diskTotal() - now.diskLeft(), "free", now.diskLeft())
                .forEach((name, bytes) -> add(json, "filesystem.capacity." + name, bytes, "bytes")
                        .putObject("tags")
                        .put("path", "/"));
        json.putObject("dimensions")
                .put("mesos_id", String.valueOf(snapshot.info().id()))
                .put("hostname", snapshot.info().hostname());
        return json(json);
    }

    private CompletionStage<HttpResponse> container(String id) {
        return measured()
                .thenApply(all -> all.stream()
                        .filter(one -> id(one).equals(id))
                        .findFirst()
                        .map(this::container)
                        .orElseGet(() -> HttpResponse.empty(204)));
    }

    private HttpResponse container(Measured measured) {
        JsonNode used = StateJson.statistics(measured.usage(), clock.now(), measured.task());
        ObjectNode json = Json.object();
        add(json, "cpus.user_time_secs", used.path("cpus_user_time_secs").asDouble(), "seconds");
        add(json, "cpus.system_time_secs", used.path("cpus_system_time_secs").asDouble(), "seconds");
        add(json, "cpus.limit", used.path("cpus_limit").asDouble(), "count");
        add(json, "mem.total_bytes", used.path("mem_rss_bytes").asLong(), "bytes");
        add(json, "mem.limit_bytes", used.path("mem_limit_bytes").asLong(), "bytes");
        json.set(
                "dimensions",
                StateJson.executor(measured.task())
                        .put("container_id", id(measured))
                        .put("task_name", measured.task().record().task().name()));
        return json(json);
    }

    private ObjectNode add(ObjectNode json, String name, Number value, String unit) {
        return json.withArrayProperty("datapoints")
                .addObject()
                .put("name", name)
                .put("value", new BigDecimal(value.toString()))
                .put("unit", unit)
                .put("timestamp", clock.now().toString());
    }

    private static HttpResponse json(JsonNode json) {
        return HttpResponse.json(200, Json.bytes(json));
    }
}
