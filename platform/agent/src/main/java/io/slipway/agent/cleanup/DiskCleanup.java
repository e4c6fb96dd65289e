package io.slipway.agent.cleanup;

import io.slipway.agent.pressure.MachineReader;
import io.slipway.agent.pressure.PressureGauge;
import io.slipway.agent.pressure.Reading;
import io.slipway.agent.sandbox.SandboxCollector;
import io.slipway.agent.task.TaskOrders;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskServices;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.agent.SandboxPurge;
import io.slipway.runtime.loop.EventLoop;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Deletes cached files and sandboxes of ended tasks, every hour and whenever it is due. Owner: the agent's loop. */
public final class DiskCleanup {
    private static final Duration PERIOD = Duration.ofHours(1);

    private final TaskServices services;
    private final TaskRegistry tasks;
    private final TaskOrders orders;
    private final MachineReader machine;
    private final SandboxCollector collector;
    private final Runnable afterwards;
    private final CleanupSchedule schedule;
    private EventLoop.@Nullable Timer timer;

    /**
     * @param orders counts the tasks
     * @param afterwards deletes what belongs to deleted sandboxes; may block
     */
    public DiskCleanup(
            TaskServices services,
            TaskRegistry tasks,
            TaskOrders orders,
            MachineReader machine,
            SandboxCollector collector,
            Runnable afterwards) {
        this.services = services;
        this.tasks = tasks;
        this.orders = orders;
        this.machine = machine;
        this.collector = collector;
        this.afterwards = afterwards;
        this.schedule = new CleanupSchedule(collector.maxNumber());
    }

    /** Cleans up now and every hour. */
    public void start() {
        cleanUp();
        timer = services.loop().every(PERIOD, this::cleanUp);
    }

    /** Ends the hourly cleanup. */
    public void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Cleans up if that is due, by the latest {@code reading} of the machine. */
    public void check(Reading reading) {
        if (schedule.isDue(orders.accepted(), PressureGauge.diskMissing(reading))) {
            cleanUp();
        }
    }

    /** Adds the route of {@link SandboxPurge}, which any thread can call. */
    public void register(Router router) {
        router.on("POST", SandboxPurge.PATH, (request, path) -> {
            try {
                return purge(JsonCodec.PLAIN.read(request.body(), SandboxPurge.class));
            } catch (JsonException e) {
                return CompletableFuture.completedFuture(HttpResponse.message(400, String.valueOf(e.getMessage())));
            }
        });
    }

    private CompletableFuture<HttpResponse> purge(SandboxPurge order) {
        Instant now = services.loop().clock().now();
        Map<String, Instant> removed = new HashMap<>();
        order.agesMs().forEach((team, age) -> removed.put(team, now.minusMillis(age)));
        return CompletableFuture.supplyAsync(tasks::sandboxes, services.loop())
                .thenApplyAsync(
                        inUse -> {
                            long left = collector.purge(removed, inUse);
                            afterwards.run();
                            return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new SandboxPurge.Result(left)));
                        },
                        services.blocking());
    }

    private void cleanUp() {
        free(() -> PressureGauge.diskMissing(machine.read()));
    }

    /** Cleans up now, and also deletes younger files for as long as {@code missing}, which may block, is above 0. */
    public void free(LongSupplier missing) {
        schedule.started(orders.accepted());
        Set<Path> inUse = tasks.sandboxes();
        Instant now = services.loop().clock().now();
        services.blocking().execute(() -> {
            // Cached files first: they can be fetched again, the output of ended tasks cannot.

            services.metrics().count("agent.cache.deleted", services.fetcher().prune(missing));
            services.metrics().count("agent.sandboxes.deleted", collector.collect(inUse, now, missing));
            afterwards.run();
        });
    }
}
