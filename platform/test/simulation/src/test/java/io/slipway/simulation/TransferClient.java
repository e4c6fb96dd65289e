package io.slipway.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.simulation.CombinedCluster.Parts;
import io.slipway.volumes.VolumesApi;
import io.slipway.volumes.backups.VolumeBackups;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Drives transfers of the real {@link VolumesApi}, one at a time. Each must end, unless its master's process does. */
final class TransferClient {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final CombinedCluster cluster;
    private final SimulatedDisks disks;
    private final Runnable wait;
    private final Map<Parts, VolumesApi> apis = new IdentityHashMap<>();
    private int serial;
    private Parts master;
    private String query;
    private boolean silent;

    /** @param state {@code done}, {@code failed}, {@code refused}, or {@code unknown} if its master has ended */
    record Outcome(String state, String message, String downloaded) {
        boolean isDone() {
            return state.equals("done");
        }
    }

    /** @param wait lets some time pass */
    TransferClient(CombinedCluster cluster, SimulatedDisks disks, Runnable wait) {
        this.cluster = cluster;
        this.disks = disks;
        this.wait = wait;
    }

    /** Scheduled backups get a clock that stands still. */
    private VolumesApi api(Parts parts) {
        SimulatedLoop still = new SimulatedTime().newLoop("backups");
        VolumeBackups none = new VolumeBackups(
                new ComponentContext(still, cluster.world.ids(), new Metrics()),
                new MemoryLog(new MemoryDisk(), still, () -> Duration.ZERO));
        return new VolumesApi(
                parts.context(),
                parts.scheduler(),
                parts.node().master(),
                disks::route,
                none,
                parts.context().loop());
    }

    /** @param upload the archive for a restore */
    Outcome run(String kind, VolumeLocation volume, String upload) {
        cluster.world.until("a master leads", () -> cluster.leader().isPresent(), LIMIT);
        master = cluster.leader().orElseThrow();
        apis.computeIfAbsent(master, this::api);
        query = "?app=" + volume.app();
        serial++;
        silent = false;
        Instant end = cluster.world.time().now().plus(LIMIT);
        String order = "{\"kind\":\"%s\",\"volume\":\"%s\",\"agentId\":\"%s\"}"
                .formatted(kind, volume.persistenceId(), volume.agentId());
        Optional<HttpResponse.Full> response = await(send("PUT", query, order));
        String downloaded = "";
        boolean served = false;
        for (; response.isPresent(); response = await(send("GET", query, ""))) {
            JsonNode status = Json.parse(response.get().body());
            String state = status.path("state").asText("refused");
            if (state.matches("done|failed|refused")) {
                cluster.note("the " + kind + " of " + volume.title() + ": " + status);
                return new Outcome(state, status.path("message").asText(), downloaded);
            }
            assertThat(cluster.world.time().now())
                    .withFailMessage("this transfer does not end: %s", status)
                    .isBefore(end);
            if (state.equals("open") && !served) {
                served = true;
                downloaded = kind.equals("backup") ? download() : upload(upload);
            }
            wait.run();
        }
        cluster.note("the " + kind + " of " + volume.title() + " has ended with its master");
        return new Outcome("unknown", "", downloaded);
    }

    void cancel() {
        var unused = send("DELETE", query, "");
    }

    /** It sends and reads no more data of this transfer. */
    void fallSilent() {
        silent = true;
    }

    private String download() {
        StringBuilder archive = new StringBuilder();
        JsonNode output = Json.object().put("next", 0);
        while (!silent && output.has("next") && !output.has("exitCode")) {
            output = await(send("GET", "/data" + query + "&from=" + output.get("next"), ""))
                    .map(response -> Json.parse(response.body()))
                    .orElse(Json.object());
            output.path("output")
                    .forEach(piece -> archive.append(new String(
                            Base64.getDecoder().decode(piece.path("data").asText()), UTF_8)));
        }
        return archive.toString();
    }

    private String upload(String archive) {
        if (offer(0, archive)) {
            offer(archive.length(), "");
        }
        return "";
    }

    private boolean offer(int at, String piece) {
        int status = 429;
        while (!silent && status == 429) {
            status = await(send("POST", "/data" + query + "&at=" + at, piece))
                    .map(HttpResponse.Full::status)
                    .orElse(503);
        }
        return status == 204;
    }

    private CompletableFuture<HttpResponse.Full> send(String method, String rest, String body) {
        return new LoopbackTransport(apis.get(master))
                .send(HttpRequest.json(method, "/slipway/v1/volumes/transfers/%016d%s".formatted(serial, rest), body))
                .exceptionally(failure -> HttpResponse.message(502, failure.toString()));
    }

    /** Empty if the master's process has ended. */
    private Optional<HttpResponse.Full> await(CompletableFuture<HttpResponse.Full> response) {
        SimulatedLoop process = (SimulatedLoop) master.context().loop();
        Instant end = cluster.world.time().now().plus(LIMIT);
        while (!response.isDone() && !process.isCrashed()) {
            assertThat(cluster.world.time().now())
                    .withFailMessage("a request about a transfer gets no answer")
                    .isBefore(end);
            cluster.world.step();
        }
        return process.isCrashed() ? Optional.empty() : Optional.of(response.join());
    }
}
