package io.slipway.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.slipway.agent.machine.FolderSizes;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** {@code /metrics/v0}: the machine and its containers, for {@code dcos node metrics} and {@code dcos task metrics}. */
public record DcosMetrics(
        Supplier<CompletableFuture<AgentSnapshot>> snapshots,
        MachineReader machine,
        FolderSizes sizes,
        Executor blocking,
        Clock clock) {
    /** Less than the masters wait for an agent. */
    private static final long PATIENCE_SECONDS = 10;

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
                .thenComposeAsync(
                        all -> all.stream()
                                .filter(one -> id(one).equals(id))
                                .findFirst()
                                .map(one -> diskUsed(one).thenApply(disk -> container(one, disk)))
                                .orElseGet(() -> CompletableFuture.completedFuture(HttpResponse.empty(204))),
                        blocking);
    }

    /** Empty if the sandbox cannot be measured in time: the other values are still of use. */
    private CompletableFuture<Optional<Long>> diskUsed(Measured measured) {
        return sizes.of(measured.task().record().sandbox())
                .thenApply(size -> Optional.of(size.bytes()))
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> Optional.empty());
    }

    private HttpResponse container(Measured measured, Optional<Long> diskUsed) {
        JsonNode used = StateJson.statistics(measured.usage(), clock.now(), measured.task());
        ObjectNode json = Json.object();
        for (Map.Entry<String, JsonNode> one : used.properties()) {
            String name = one.getKey().replaceFirst("_", ".");
            if (name.matches("(cpus|mem|disk)\\..*")) {
                String unit = name.endsWith("_bytes") ? "bytes" : name.endsWith("_secs") ? "seconds" : "count";
                add(json, name, one.getValue().numberValue(), unit);
            }
        }
        diskUsed.ifPresent(bytes -> add(json, "disk.used_bytes", bytes, "bytes"));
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
