package io.slipway.agent.usage;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerUsage;
import io.slipway.agent.identity.AgentEvents;
import io.slipway.agent.lending.Eviction;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.lending.MachineMemory;
import io.slipway.agent.lending.Sample;
import io.slipway.agent.pressure.MachineReader;
import io.slipway.agent.pressure.Reading;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the agent's tasks for its {@link Lender}, and does what that decides. Owner: the agent's loop. */
public final class UsageMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(UsageMonitor.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final double MIB = 1 << 20;

    /** An engine that hangs must not hold up evictions. */
    private static final Duration MEASURE_TIMEOUT = Duration.ofSeconds(2);

    private final Lender lender;
    private final TaskServices services;
    private final TaskRegistry tasks;
    private final MachineReader machine;
    private final AgentEvents events;
    private final Consumer<FromAgent> master;

    /** The tasks of the last decision, and since when each is known. */
    private Map<TaskRun, Instant> known = Map.of();

    private MachineMemory memory = MachineMemory.UNKNOWN;
    private long ticksLeft;
    private @Nullable Round round;
    private EventLoop.@Nullable Timer timer;
    private volatile Resources lendable = Resources.EMPTY;
    private volatile Resources borrowed = Resources.EMPTY;

    /** Measurements that are under way. */
    private record Round(
            Map<TaskRun, CompletableFuture<ContainerUsage>> usages,
            CompletableFuture<Reading> reading,
            long startNanos) {}

    /** @param master sends a message to the master; drops it without a session */
    public UsageMonitor(
            Lender lender,
            TaskServices services,
            TaskRegistry tasks,
            MachineReader machine,
            AgentEvents events,
            Consumer<FromAgent> master) {
        this.lender = lender;
        this.services = services;
        this.tasks = tasks;
        this.machine = machine;
        this.events = events;
        this.master = master;
    }

    /** Starts measuring, after the tasks have been recovered. */
    public void start() {
        for (String name : List.of(Resources.CPUS, Resources.MEM)) {
            String[] tags = {"agent", events.hostname(), "resource", name};
            services.metrics().gauge("agent.lendable", () -> lendable.amount(Revocable.name(name)), tags);
            services.metrics().gauge("agent.borrowed", () -> borrowed.amount(Revocable.name(name)), tags);
        }
        known = active().stream().collect(Collectors.toMap(run -> run, run -> Instant.EPOCH));
        timer = services.loop().every(TICK, this::tick);
        measure();
    }

    /** Ends the measurements. */
    public void stop() {
        round = null;
        if (timer != null) {
            timer.cancel();
        }
    }

    /** A session with a master has started: a new leader knows no estimate. */
    public void connected() {
        lender.connected();
        if (round == null) {
            measure();
        }
    }

    private void tick() {
        if (round != null) {
            if (services.loop().clock().nanoTime() - round.startNanos() >= MEASURE_TIMEOUT.toNanos()) {
                finish(round);
            }
        } else if (--ticksLeft <= 0) {
            measure();
        } else if (!known.keySet().equals(Set.copyOf(active()))) {
            ticksLeft = Math.min(ticksLeft, decide(Map.of()));
        }
    }

    private List<TaskRun> active() {
        return tasks.all().stream().filter(TaskRun::active).toList();
    }

    private void measure() {
        Map<TaskRun, CompletableFuture<ContainerUsage>> usages = new HashMap<>();
        active().forEach(run -> run.container().ifPresent(container -> usages.put(run, container.usage())));
        Round started = new Round(
                usages,
                CompletableFuture.supplyAsync(machine::read, services.blocking()),
                services.loop().clock().nanoTime());
        round = started;
        var _ = CompletableFuture.allOf(usages.values().toArray(CompletableFuture[]::new))
                .runAfterBothAsync(started.reading(), () -> finish(started), services.loop());
    }

    private void finish(Round done) {
        if (!done.equals(round)) {
            return;
        }
        round = null;
        memory = result(done.reading())
                .filter(reading -> reading.memoryTotal() > 0)
                .map(reading -> new MachineMemory(reading.memoryLeft() / MIB, reading.memoryTotal() / MIB))
                .orElse(MachineMemory.UNKNOWN);
        Map<TaskRun, Sample.Measure> measures = new HashMap<>();
        done.usages()
                .forEach((run, future) -> result(future)
                        .filter(UsageMonitor::isReal)
                        .ifPresent(usage -> measures.put(
                                run,
                                new Sample.Measure(
                                        usage.userSeconds() + usage.systemSeconds(), usage.heldBytes() / MIB))));
        ticksLeft = decide(measures);
    }

    private static <T> Optional<T> result(CompletableFuture<T> future) {
        return future.isDone() && !future.isCompletedExceptionally() ? Optional.of(future.join()) : Optional.empty();
    }

    /** An engine that fails, and a system without {@code /proc}, give zeros, which must not count as idle. */
    private static boolean isReal(ContainerUsage usage) {
        return usage.memoryBytes() > 0 || (usage.processes() > 0 && usage.memoryLimitBytes() > 0);
    }

    /** Returns the ticks until the next measurement. */
    private long decide(Map<TaskRun, Sample.Measure> measures) {
        Instant now = services.loop().clock().now();
        Map<TaskRun, Instant> present = new HashMap<>();
        List<TaskRun> runs = active();
        List<Sample> samples = new ArrayList<>();
        for (TaskRun run : runs) {
            Instant since = known.getOrDefault(run, now);
            present.put(run, since);
            TaskInfo task = run.record().task();
            Instant started = run.container().map(Container::started).orElse(task.isDelegated() ? since : now);
            samples.add(new Sample(
                    run.record().frameworkId(),
                    task,
                    Duration.between(started, now),
                    run.isEnding(),
                    measures.get(run)));
        }
        known = present;
        borrowed = samples.stream()
                .map(sample -> Revocable.lent(sample.task().resources()))
                .reduce(Resources.EMPTY, Resources::plus);
        Lender.Outcome outcome =
                lender.observe(samples, memory, services.loop().clock().nanoTime());
        FromAgent.Usage report = outcome.report();
        if (report != null) {
            lendable = report.lendable();
            master.accept(report);
        }
        outcome.evictions()
                .forEach(eviction -> evict(
                        eviction,
                        eviction.tasks().stream()
                                .map(sample -> runs.get(samples.indexOf(sample)))
                                .toList()));
        return outcome.pause().dividedBy(TICK);
    }

    /** All get the reason first, because the end of one task of a group ends the others. */
    private void evict(Eviction eviction, List<TaskRun> runs) {
        for (TaskRun run : runs) {
            if (!run.isEnding()) {
                TaskId id = run.record().task().taskId();
                LOG.info("task {}: {}", id, eviction.message());
                services.metrics()
                        .count(
                                "agent.tasks.evicted",
                                "cause",
                                eviction.cause().name().toLowerCase(Locale.ROOT));
                events.record("task-evicted", "task", id.value(), "reason", eviction.message());
                run.markEvicted(eviction.message());
            }
        }
        runs.forEach(run -> run.kill(new KillPolicy(eviction.grace(run.record().task()))));
    }
}
