package io.slipway.agent.disk;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.pressure.SpaceWatch;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.agent.volume.GroupFolders;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads the free space of disks every second, measures the claims of running tasks, and does what {@link DiskRule}
 * decides. Each claim has its own schedule, so that a large volume does not hide a fast writer.
 * Owner: the agent's loop.
 */
public final class DiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** A measurement that takes longer holds up neither the others nor a decision. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    /** The pause after a slow measurement is so many times as long. */
    private static final int RESTRAINT = 30;

    private static final int PARALLEL = 4;

    private final TaskServices services;
    private final TaskRegistry tasks;
    private final SpaceWatch spaces;
    private final SandboxSizes sandboxes;
    private final GroupFolders folders;
    private final Map<Path, Gauge> gauges = new HashMap<>();
    private final Map<String, Disk> disks = new HashMap<>();
    private EventLoop.@Nullable Timer timer;

    private static final class Gauge {
        DiskClaim claim;
        final List<TaskRun> writers = new ArrayList<>();
        String disk = "";
        long bytes;
        boolean grows;
        boolean busy;
        long startNanos;
        long dueNanos;

        Gauge(DiskClaim claim, long nowNanos) {
            this.claim = claim;
            this.startNanos = nowNanos;
            this.dueNanos = nowNanos;
        }
    }

    private static final class Disk {
        final DiskRule rule = new DiskRule();
        boolean reading;
        long urgentNanos;

        Disk(long nowNanos) {
            this.urgentNanos = nowNanos;
        }
    }

    private record Measured(String disk, long bytes) {}

    public DiskGuard(TaskServices services, TaskRegistry tasks, SpaceWatch spaces, SandboxSizes sandboxes) {
        this.services = services;
        this.tasks = tasks;
        this.spaces = spaces;
        this.sandboxes = sandboxes;
        this.folders = new GroupFolders(services.sandboxes(), services.volumes());
    }

    /** Starts measuring, after the tasks have been recovered. */
    public void start() {
        timer = services.loop().every(TICK, this::tick);
    }

    /** Ends the measurements. */
    public void stop() {
        gauges.clear();
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Has the volumes of a task reported with their limits. */
    public void watch(TaskRecord record) {
        spaces.watch(record);
        DiskClaim.of(record, folders).stream()
                .filter(claim -> claim.strict() && claim.kind() == DiskClaim.Kind.VOLUME)
                .forEach(claim -> spaces.enforce(claim.folder(), claim::remedy));
    }

    /**
     * Notes what was fetched for a task, and returns why it must not start. A volume that is over its size would
     * otherwise grow with each attempt. Never fails.
     */
    public CompletableFuture<Optional<String>> admit(TaskRecord record) {
        watch(record);
        CompletableFuture<Optional<String>> refusal =
                record.task().command().uris().isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : blocking(() -> sandboxes.written(record)).thenApply(any -> Optional.empty());
        for (DiskClaim own : DiskClaim.of(record, folders)) {
            Gauge shared = gauges.get(own.folder());
            DiskClaim claim = shared == null ? own : own.and(shared.claim);
            if (claim.kind() == DiskClaim.Kind.VOLUME && claim.isExceededBy(spaces.usedBytes(claim.folder()))) {
                refusal = refusal.thenCombine(
                        blocking(() -> spaces.measure(claim.folder())),
                        (earlier, bytes) -> claim.isExceededBy(bytes)
                                ? Optional.of("not started, " + DiskRule.exceeded(claim, bytes))
                                : earlier);
            }
        }
        return refusal.exceptionally(failure -> {
            LOG.warn(
                    "cannot measure the files of task {}; it starts anyway",
                    record.task().taskId(),
                    failure);
            return Optional.empty();
        });
    }

    private void tick() {
        gauges.values().forEach(gauge -> gauge.writers.clear());
        for (TaskRun run : tasks.all()) {
            if (run.active()
                    && (run.container().isPresent() || run.record().task().isDelegated())) {
                DiskClaim.of(run.record(), folders).forEach(claim -> add(claim, run));
            }
        }
        gauges.values().removeIf(gauge -> gauge.writers.isEmpty());
        disks.forEach(this::read);
        measureDue();
    }

    private void add(DiskClaim claim, TaskRun run) {
        Gauge gauge = gauges.computeIfAbsent(claim.folder(), any -> new Gauge(claim, now()));
        gauge.claim = gauge.writers.isEmpty() ? claim : gauge.claim.and(claim);
        gauge.writers.add(run);
    }

    private void read(String mount, Disk disk) {
        if (!disk.reading) {
            disk.reading = true;
            var _ = CompletableFuture.supplyAsync(() -> diskOf(Path.of(mount)), services.blocking())
                    .whenComplete((space, failure) -> onLoop(() -> {
                        disk.reading = false;
                        if (space != null) {
                            judge(mount, disk, space);
                        }
                    }));
        }
    }

    private void judge(String mount, Disk disk, Space space) {
        List<Gauge> here = gauges.values().stream()
                .filter(gauge -> gauge.disk.equals(mount))
                .toList();
        long now = now();
        boolean complete = now - disk.urgentNanos > SLOW.toNanos()
                || here.stream().noneMatch(gauge -> gauge.busy || now - gauge.dueNanos >= 0);
        List<DiskRule.Use> uses = here.stream()
                .filter(gauge -> gauge.writers.stream().anyMatch(TaskRun::active))
                .map(gauge -> new DiskRule.Use(
                        gauge.claim,
                        gauge.bytes,
                        gauge.grows,
                        gauge.writers.stream().allMatch(TaskRun::exceedsDisk)))
                .toList();
        for (DiskRule.Stop stop : disk.rule.decide(space, uses, complete)) {
            here.stream()
                    .filter(gauge -> gauge.claim.equals(stop.claim()))
                    .flatMap(gauge -> gauge.writers.stream())
                    .forEach(run -> run.stopForDisk(stop.message(), stop.maxGrace()));
        }
        if (disk.rule.isUrgent(space)) {
            disk.urgentNanos = complete ? now : disk.urgentNanos;
            here.forEach(gauge -> gauge.dueNanos = now);
            measureDue();
        }
    }

    private void measureDue() {
        long now = now();
        long running = gauges.values().stream()
                .filter(gauge -> gauge.busy && now - gauge.startNanos < SLOW.toNanos())
                .count();
        gauges.values().stream()
                .filter(gauge -> !gauge.busy && now - gauge.dueNanos >= 0)
                .sorted(Comparator.comparingLong(gauge -> gauge.startNanos - now))
                .limit(Math.max(0, PARALLEL - running))
                .forEach(this::measure);
    }

    private void measure(Gauge gauge) {
        gauge.busy = true;
        gauge.startNanos = now();
        Path folder = gauge.claim.folder();
        var _ = used(gauge)
                .thenApplyAsync(bytes -> new Measured(diskOf(folder).name(), bytes), services.blocking())
                .whenComplete((measured, failure) -> onLoop(() -> {
                    gauge.busy = false;
                    gauge.dueNanos = now() + Math.max(PERIOD.toNanos(), RESTRAINT * (now() - gauge.startNanos));
                    if (measured == null) {
                        // The folder of a pod or a volume may not exist, or have just been deleted.
                        boolean missing = Failures.cause(failure) instanceof UncheckedIOException;
                        LOG.atLevel(missing ? Level.DEBUG : Level.WARN)
                                .log("cannot measure {}; its earlier size counts: {}", folder, String.valueOf(failure));
                    } else {
                        gauge.grows = measured.bytes() > gauge.bytes;
                        gauge.bytes = measured.bytes();
                        gauge.disk = measured.disk();
                        disks.computeIfAbsent(gauge.disk, any -> new Disk(now()));
                    }
                    measureDue();
                }));
    }

    private CompletableFuture<Long> used(Gauge gauge) {
        Path folder = gauge.claim.folder();
        if (gauge.claim.kind() != DiskClaim.Kind.SANDBOX) {
            return blocking(() -> spaces.measure(folder));
        }
        TaskRun owner = gauge.writers.stream()
                .filter(run -> !run.record().task().isDelegated())
                .findFirst()
                .orElse(gauge.writers.get(0));
        return blocking(() -> sandboxes.written(owner.record()))
                .thenCombine(
                        owner.container().map(Container::layerBytes).orElse(CompletableFuture.completedFuture(0L)),
                        Long::sum);
    }

    private static Space diskOf(Path folder) {
        try {
            return Space.ofDisk(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> CompletableFuture<T> blocking(Supplier<CompletableFuture<T>> start) {
        return CompletableFuture.supplyAsync(start, services.blocking()).thenCompose(started -> started);
    }

    /** Unlike the loop's queue, a timer takes the action also under overload. */
    private void onLoop(Runnable action) {
        var _ = services.loop().schedule(Duration.ZERO, action);
    }

    private long now() {
        return services.loop().clock().nanoTime();
    }
}
