package io.slipway.benchmarks.day;

import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.operations.SchedulerApi;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A real master and scheduler with their machines, on simulated time. */
final class Cluster {
    static final Duration NETWORK = Duration.ofMillis(1);
    private static final Duration COMMIT = Duration.ofMillis(5);

    private final SimulatedTime time;
    private final Tally tally;
    private final boolean shares;
    private final Ids ids = new Ids(new Random(1));
    private final Master master;
    private final Scheduler scheduler;
    private final Map<String, Function<TaskInfo, Work>> workloads = new HashMap<>();

    /** @param shares whether workloads have priorities, and machines lend */
    Cluster(SimulatedTime time, Tally tally, int machines, boolean shares) {
        this.time = time;
        this.tally = tally;
        this.shares = shares;
        Metrics metrics = new Metrics();
        MemoryLog log = new MemoryLog(new MemoryDisk(), time.newLoop("log"), () -> COMMIT);
        master = Master.start(
                MasterConfig.of("day", "master", 7070, Build.VERSION),
                new ComponentContext(time.newLoop("master"), ids, metrics),
                log);
        scheduler = Scheduler.start(
                SchedulerConfig.of("master", () -> "http://master:7070"),
                new ComponentContext(time.newLoop("scheduler"), ids, metrics),
                log,
                master.schedulerGateway(),
                event -> {});
        log.start();
        after(Duration.ofSeconds(1), () -> IntStream.range(0, machines).forEach(i -> new Machine(this, i)));
    }

    /** Says what the tasks with this command do. */
    void define(String command, Function<TaskInfo, Work> workload) {
        workloads.put(command, workload);
    }

    Work start(ToAgent.Run run) {
        return Objects.requireNonNull(workloads.get(run.task().command().value()))
                .apply(run.task());
    }

    /** Ends the benchmark, also from a listener whose exceptions its caller would catch. */
    void fail(String why) {
        after(Duration.ZERO, () -> {
            throw new IllegalStateException(why);
        });
    }

    void after(Duration delay, Runnable action) {
        var _ = time.after(delay, action);
    }

    double seconds() {
        return time.nanoTime() / 1e9;
    }

    double hourOfDay() {
        return seconds() / 3600 % 24;
    }

    Instant now() {
        return time.now();
    }

    boolean shares() {
        return shares;
    }

    Tally tally() {
        return tally;
    }

    Ids ids() {
        return ids;
    }

    Master master() {
        return master;
    }

    SchedulerApi apps() {
        return scheduler.api();
    }
}
