package io.slipway.volumes.backups;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.volumes.backups.VolumeBackupRecord.History;
import io.slipway.volumes.backups.VolumeBackupRecord.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Orders the backups of volumes from their agents, and records them: the shell of their core. Thread-safe. */
public final class VolumeBackups {
    /** What is measured. */
    public static final List<Meter> METERS = List.of(
            Meter.counter("backup.volume.runs", "Backups of volumes that have ended, by result.", "result"),
            Meter.gauge("backup.volume.failing", "Volumes whose last backup has failed."),
            Meter.gauge(
                    "backup.volume.overdue.seconds",
                    "The longest time for which a volume has waited for a good backup."));

    private static final Duration CHECK_PERIOD = Duration.ofMillis(500);
    private static final Duration RETRY = Duration.ofMinutes(5);
    private static final Duration RETRY_MAX = Duration.ofHours(4);
    private static final int RUNNING_MAX = 32;
    private static final int RUNNING_ON_NODE_MAX = 2;
    private static final int SECRET_BYTES = 32;

    private final ComponentContext context;
    private final VolumeBackupsCore core = new VolumeBackupsCore();
    private final Shell<VolumeBackupsCore, VolumeBackupRecord, Void> shell;
    private volatile Supplier<Optional<ClusterBackups>> cluster = Optional::empty;
    private volatile @Nullable DataNodes nodes;
    private volatile List<Problem> unable = List.of();
    private volatile boolean leading;

    // On the loop only. The keys are origins.
    private final Map<String, Running> running = new HashMap<>();
    private final Map<String, Delay> delays = new HashMap<>();
    private boolean planning;

    private record Running(DataVolume volume, BackupCalls.Location location, CompletableFuture<?> result) {}

    /** The wait after a failure. It doubles, because each attempt may pause tasks. */
    private record Delay(long fromNanos, long nanos) {}

    /** The good backups of a volume, newest first, and where they are. */
    public record Stored(BackupCalls.Repository repository, List<BackupCalls.Snapshot> snapshots) {}

    /** Joins the log, which must not have been started yet. The context's loop can be shared. */
    public VolumeBackups(ComponentContext context, ReplicatedLog log) {
        this.context = context;
        this.shell = new Shell<>(context.loop(), log, "volume-backups", core, effect -> {}, new Role());
        context.metrics().declare(METERS);
        context.metrics()
                .gauges(
                        "backup.volume.failing",
                        () -> sample(core.histories().stream()
                                .filter(one ->
                                        one.owed().isPresent() && !one.failure().isEmpty())
                                .count()));
        context.metrics()
                .gauges(
                        "backup.volume.overdue.seconds",
                        () -> sample(core.histories().stream()
                                .flatMap(one -> one.owed().stream())
                                .mapToLong(since -> Duration.between(
                                                since, context.clock().now())
                                        .toSeconds())
                                .reduce(0, Math::max)));
        EventLoop.Timer unused = context.loop().every(CHECK_PERIOD, this::check);
    }

    /** Sets the source of the cluster's schedule, which is empty while there is none. Call it before the log starts. */
    public void follow(Supplier<Optional<ClusterBackups>> source) {
        cluster = source;
    }

    /** Sets the way to volumes and agents. Call it before the log starts. */
    public void workWith(DataNodes all) {
        nodes = all;
    }

    private DataNodes nodes() {
        return Objects.requireNonNull(nodes);
    }

    private Optional<ClusterBackups> active() {
        return leading && core.settings().on() ? cluster.get().filter(one -> !one.paused()) : Optional.empty();
    }

    private ClusterBackups scheduled() {
        return cluster.get()
                .orElseThrow(() -> new ApiError(
                        409,
                        "no backups are scheduled; begin with"
                                + " 'slipway backup schedule --to LOCATION --key-file FILE --volumes'"));
    }

    private List<Metrics.Sample> sample(long value) {
        return active().isPresent() ? List.of(Metrics.Sample.of((double) value)) : List.of();
    }

    /** Returns what needs a person. Does not block. */
    public List<Problem> problems() {
        return active().isEmpty()
                ? List.of()
                : Stream.concat(unable.stream(), core.problems(context.clock().now()).stream())
                        .toList();
    }

    /** Returns the time of the last good backup of the volume with this origin. */
    public Optional<Instant> lastBackup(String origin) {
        return core.history(origin).flatMap(History::last).map(BackupCalls.Snapshot::time);
    }

    private static Decision<VolumeBackupRecord, Void, Boolean> write(List<VolumeBackupRecord> records) {
        return new Decision<>(records, List.of(), true);
    }

    /** Takes the backups of a removed team away from its path, and returns the origins of those that exist. */
    public CompletableFuture<List<String>> disown(PathId team) {
        return shell.submit((it, now) -> {
            List<VolumeBackupRecord> records = it.disown(team);
            return new Decision<>(
                    records,
                    List.of(),
                    records.stream()
                            .filter(History.class::isInstance)
                            .map(one -> ((History) one).origin())
                            .toList());
        });
    }

    /** Switches them on or off, and returns the problems of the nodes that cannot take any. */
    CompletableFuture<List<Problem>> set(boolean on) {
        String fresh = context.ids().hex(SECRET_BYTES);
        return shell.submit((it, now) -> {
                    Settings old = it.settings();
                    if (old.on() == on) {
                        return write(List.of());
                    }
                    Settings changed =
                            new Settings(on, old.secret().isEmpty() ? fresh : old.secret(), old.series(), old.round());
                    List<VolumeBackupRecord> records = new ArrayList<>(it.release(Set.of()));
                    records.add(on ? changed.following(scheduled()) : changed);
                    return write(records);
                })
                .thenCompose(done -> on
                        ? checkNodes(scheduled().location().unwritten())
                        : CompletableFuture.completedFuture(List.of()));
    }

    private CompletableFuture<List<Problem>> checkNodes(BackupCalls.Location location) {
        return nodes().nodes().thenCompose(all -> {
            List<CompletableFuture<Optional<Problem>>> checks = all.stream()
                    .map(node -> nodes().check(node, location)
                            .handle((able, failure) -> Optional.ofNullable(failure)
                                    .map(why -> Problem.warning(
                                            "volume-backup-impossible",
                                            node.host(),
                                            "volumes cannot be backed up: " + message(why),
                                            "slipway backup schedule --volumes"))))
                    .toList();
            return CompletableFuture.allOf(checks.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> {
                        unable = checks.stream()
                                .flatMap(one -> one.join().stream())
                                .distinct()
                                .toList();
                        return unable;
                    });
        });
    }

    private static String message(Throwable failure) {
        return String.valueOf(Failures.cause(failure).getMessage());
    }

    CompletableFuture<DataListing> list(Predicate<String> shown) {
        return nodes().volumes()
                .thenCompose(all ->
                        shell.submit((it, now) -> Decision.reply(DataListing.of(it, cluster.get(), all, shown))));
    }

    /**
     * Looks in the location, which has more backups than the log of a restored cluster knows of.
     *
     * @param app that the caller has the permission for; fails unless the volume belongs to it
     */
    public CompletableFuture<Stored> find(String app, String origin) {
        return nodes().volumes()
                .thenCompose(all -> find(all.stream()
                        .filter(one -> one.origin().equals(origin))
                        .findFirst()
                        .map(History::of)
                        .or(() -> core.history(origin))
                        .filter(one -> one.title().app().equals(app))
                        .orElseThrow(() -> new ApiError(
                                404,
                                app + " has no volume '" + origin + "'; 'slipway backup volume status' lists them"))));
    }

    private CompletableFuture<Stored> find(History volume) {
        if (core.settings().secret().isEmpty()) {
            throw new ApiError(409, "no volume was ever backed up; begin with 'slipway backup schedule --volumes'");
        }
        Optional<BackupCalls.Snapshot> known = core.history(volume.origin()).flatMap(History::last);
        return search(core.settings().repositories(scheduled().location(), volume.origin()))
                .thenCompose(stored -> shell.submit((it, now) -> {
                    History history = it.history(volume.origin()).orElse(volume);
                    Optional<BackupCalls.Snapshot> newest =
                            stored.snapshots().stream().findFirst();
                    boolean news = history.last().equals(known)
                            && !newest.map(BackupCalls.Snapshot::number)
                                    .equals(known.map(BackupCalls.Snapshot::number));
                    return new Decision<>(news ? List.of(history.found(newest)) : List.of(), List.of(), stored);
                }));
    }

    private CompletableFuture<Stored> search(List<BackupCalls.Repository> candidates) {
        return nodes().snapshots(candidates.get(0))
                .thenCompose(found -> found.snapshots().isEmpty() && candidates.size() > 1
                        ? search(candidates.subList(1, candidates.size()))
                        : CompletableFuture.completedFuture(new Stored(candidates.get(0), found.snapshots())));
    }

    private void check() {
        Optional<ClusterBackups> now = active();
        List<Running> obsolete = running.values().stream()
                .filter(one ->
                        now.filter(it -> it.location().equals(one.location())).isEmpty())
                .toList();
        running.values().removeAll(obsolete);
        obsolete.forEach(one -> one.result().cancel(true));
        if (!planning
                && now.isPresent()
                && (core.beginsRound(now.get()) || core.histories().stream().anyMatch(this::isDue))) {
            planning = true;
            var unused = nodes().volumes()
                    .thenComposeAsync(this::plan, context.loop())
                    .whenCompleteAsync((done, notLeading) -> planning = false, context.loop());
        }
    }

    private boolean isDue(History volume) {
        Delay delay = delays.get(volume.origin());
        return !running.containsKey(volume.origin())
                && (volume.isPending()
                        || (volume.owed().isPresent()
                                && (delay == null || context.clock().nanoTime() - delay.fromNanos() >= delay.nanos())));
    }

    private CompletableFuture<?> plan(List<DataVolume> volumes) {
        ClusterBackups backups = scheduled();
        if (core.beginsRound(backups)) {
            delays.keySet()
                    .removeIf(origin ->
                            core.history(origin).flatMap(History::owed).isEmpty());
            var unused = checkNodes(backups.location()).thenCompose(any -> findLost(volumes));
        }
        return shell.submitNow((it, now) -> write(it.plan(backups, volumes, now)))
                .thenRunAsync(() -> active().ifPresent(still -> startDue(still, volumes)), context.loop());
    }

    private CompletableFuture<?> findLost(List<DataVolume> volumes) {
        CompletableFuture<?> last = CompletableFuture.completedFuture(true);
        for (DataVolume volume : volumes) {
            if (volume.kind() == DataVolume.Kind.LOST) {
                last = last.thenCompose(done -> find(History.of(volume)));
            }
        }
        return last;
    }

    /** Those that have waited longest come first. The replicas of an app take turns, and never pause together. */
    private void startDue(ClusterBackups backups, List<DataVolume> volumes) {
        Map<String, DataVolume> byOrigin = new HashMap<>();
        volumes.forEach(one -> byOrigin.put(one.origin(), one));
        for (History due : core.histories().stream()
                .filter(this::isDue)
                .sorted(Comparator.comparingLong(History::tried))
                .toList()) {
            DataVolume volume = byOrigin.get(due.origin());
            List<DataVolume> busy =
                    running.values().stream().map(Running::volume).toList();
            if (volume != null
                    && busy.size() < RUNNING_MAX
                    && busy.stream().noneMatch(volume::mayShareTasksWith)
                    && busy.stream()
                                    .filter(one -> one.node().equals(volume.node()))
                                    .count()
                            < RUNNING_ON_NODE_MAX) {
                start(backups, volume, due.wanted());
            }
        }
    }

    private void start(ClusterBackups backups, DataVolume volume, long round) {
        List<BackupCalls.Repository> all = core.settings().repositories(backups.location(), volume.origin());
        CompletableFuture<BackupCalls.Taken> result = nodes().take(
                        volume.node(),
                        new BackupCalls.Take(
                                volume.framework(),
                                volume.id(),
                                all.get(0),
                                volume.rules(),
                                backups.keep(),
                                all.subList(1, all.size())));
        Running run = new Running(volume, backups.location(), result);
        running.put(volume.origin(), run);
        var unused = result.whenCompleteAsync(
                (taken, failure) -> {
                    if (running.remove(volume.origin(), run)) {
                        if (failure == null) {
                            succeeded(volume, round, taken);
                        } else {
                            failed(volume, round, message(failure));
                        }
                        check();
                    }
                },
                context.loop());
    }

    private void succeeded(DataVolume volume, long round, BackupCalls.Taken taken) {
        var unused = shell.submitNow((it, now) -> write(
                List.of(it.history(volume.origin()).orElse(History.of(volume)).succeeded(round, taken, now))));
        context.metrics().count("backup.volume.runs", "result", "succeeded");
        context.events()
                .log(
                        "volume-backup-written",
                        "app",
                        volume.title().app(),
                        "volume",
                        volume.id(),
                        "snapshot",
                        String.valueOf(taken.snapshot().number()),
                        "paused_ms",
                        String.valueOf(taken.paused().toMillis()));
    }

    private void failed(DataVolume volume, long round, String message) {
        delays.compute(
                volume.origin(),
                (origin, last) -> new Delay(
                        context.clock().nanoTime(),
                        last == null ? RETRY.toNanos() : Math.min(2 * last.nanos(), RETRY_MAX.toNanos())));
        var unused = shell.submitNow((it, now) ->
                write(it.history(volume.origin()).filter(one -> one.owed().isPresent()).stream()
                        .<VolumeBackupRecord>map(one -> one.failed(round, message))
                        .toList()));
        context.metrics().count("backup.volume.runs", "result", "failed");
        context.events()
                .log("volume-backup-failed", "app", volume.title().app(), "volume", volume.id(), "reason", message);
    }

    private final class Role implements Shell.LeadershipListener<VolumeBackupsCore> {
        @Override
        public void leading(VolumeBackupsCore state) {
            leading = true;
        }

        @Override
        public void following() {
            leading = false;
            unable = List.of();
            check();
        }
    }
}
