package io.slipway.volumes.backups;

import io.slipway.client.Backups;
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
import io.slipway.volumes.backups.VolumeBackupRecord.Reading;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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

    private record Running(
            DataVolume volume, BackupCalls.Location location, boolean pauses, CompletableFuture<?> result) {}

    /** The wait after a failure. It doubles, because each attempt may pause tasks. */
    private record Delay(long fromNanos, long nanos) {}

    /**
     * The backups of a volume, newest first, and where they are.
     *
     * @param repository that of the newest
     * @param damaged the repositories of those from earlier generations, by their numbers
     */
    public record Stored(
            BackupCalls.Repository repository,
            List<BackupCalls.Snapshot> snapshots,
            Map<Long, BackupCalls.Repository> damaged) {
        public BackupCalls.Repository repositoryOf(long number) {
            return damaged.getOrDefault(number, repository);
        }

        private Stored with(BackupCalls.Repository other, List<BackupCalls.Snapshot> found, boolean setAside) {
            List<BackupCalls.Snapshot> all = new ArrayList<>(snapshots);
            Map<Long, BackupCalls.Repository> where = new TreeMap<>(damaged);
            for (BackupCalls.Snapshot one : found) {
                if (snapshots.stream().noneMatch(known -> known.number() == one.number())) {
                    all.add(one);
                    if (setAside) {
                        where.put(one.number(), other);
                    }
                }
            }
            return new Stored(snapshots.isEmpty() && !found.isEmpty() ? other : repository, all, where);
        }
    }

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
        EventLoop.Timer _ = context.loop().every(CHECK_PERIOD, this::check);
    }

    /**
     * Sets the source of the cluster's schedule, which is empty while there is none. Call it before the log starts.
     */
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
                                + " 'slipway backup schedule --to LOCATION --key-file FILE'"));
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

    /** Returns the address of the schedule's location; empty while there is none. */
    public Optional<String> location() {
        return cluster.get().map(schedule -> schedule.location().address());
    }

    /** Returns the time of the last good backup of the volume with this origin. */
    public Optional<Instant> lastBackup(String origin) {
        return core.lastGood(origin).map(BackupCalls.Snapshot::time);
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
                    if (old.on() == on && old.isChosen()) {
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

    /** Lists all that has data, with its last backup and read-back. Fails unless this master leads. */
    public CompletableFuture<Backups.Data> list(Predicate<String> shown) {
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
        return discover(volume.origin())
                .thenCompose(done -> search(repositories(scheduled(), volume.origin())))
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

    private List<List<BackupCalls.Repository>> repositories(ClusterBackups backups, String origin) {
        return core.settings()
                .repositories(backups.location(), origin, core.reading(origin).generation());
    }

    /** Records the generations that began after the backup from which this cluster was restored. */
    private CompletableFuture<Boolean> discover(String origin) {
        int next = core.reading(origin).generation() + 1;
        return search(core.settings().repositories(scheduled().location(), origin, next).stream()
                        .map(series -> series.subList(0, 1))
                        .toList())
                .thenCompose(later -> later.snapshots().isEmpty()
                        ? CompletableFuture.completedFuture(true)
                        : shell.<Boolean>submit((it, now) -> write(List.of(it.reading(origin)
                                        .in(next, later.repository().url()))))
                                .thenCompose(done -> discover(origin)));
    }

    /** Lists the generations of the first series that has backups. A damaged one must not hide those after it. */
    private CompletableFuture<Stored> search(List<List<BackupCalls.Repository>> series) {
        BackupCalls.Repository present = series.get(0).get(0);
        CompletableFuture<Stored> all = CompletableFuture.completedFuture(new Stored(present, List.of(), Map.of()));
        for (BackupCalls.Repository one : series.get(0)) {
            all = all.thenCompose(later -> nodes().snapshots(one)
                    .thenApply(found -> later.with(one, found.snapshots(), !one.equals(present)))
                    .exceptionallyCompose(failure -> later.snapshots().isEmpty()
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(later)));
        }
        return all.thenCompose(found -> found.snapshots().isEmpty() && series.size() > 1
                ? search(series.subList(1, series.size()))
                : CompletableFuture.completedFuture(found));
    }

    /** A schedule covers volumes until somebody switches that off. */
    private void switchOnUnlessChosen() {
        if (leading && !core.settings().isChosen()) {
            cluster.get().filter(one -> !one.paused()).ifPresent(schedule -> {
                Settings first = new Settings(true, context.ids().hex(SECRET_BYTES), List.of(), 0).following(schedule);
                var _ = shell.submitNow((it, _) -> write(it.settings().isChosen() ? List.of() : List.of(first)));
            });
        }
    }

    private void check() {
        switchOnUnlessChosen();
        Optional<ClusterBackups> now = active();
        List<Running> obsolete = running.values().stream()
                .filter(one ->
                        now.filter(it -> it.location().equals(one.location())).isEmpty())
                .toList();
        running.values().removeAll(obsolete);
        obsolete.forEach(one -> one.result().cancel(true));
        if (!planning
                && now.isPresent()
                && (core.beginsRound(now.get())
                        || core.histories().stream().anyMatch(one -> hasWork(one, now.get())))) {
            planning = true;
            var _ = nodes().volumes()
                    .thenComposeAsync(this::plan, context.loop())
                    .whenCompleteAsync((done, notLeading) -> planning = false, context.loop());
        }
    }

    private boolean hasWork(History volume, ClusterBackups backups) {
        return isDue(volume)
                || (!running.containsKey(volume.origin())
                        && core.isReadBackDue(volume, backups, context.clock().now()));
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
            var _ = checkNodes(backups.location()).thenCompose(any -> findLost(volumes));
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

    /**
     * Backups come before read-backs, and those that have waited longest first. The replicas of an app take turns, and
     * never pause together. Read-backs use only half of the places, so that they leave some for backups.
     */
    private void startDue(ClusterBackups backups, List<DataVolume> volumes) {
        Map<String, DataVolume> byOrigin = new HashMap<>();
        volumes.forEach(one -> byOrigin.put(one.origin(), one));
        for (History due : core.histories().stream()
                .filter(one -> hasWork(one, backups))
                .sorted(Comparator.comparing((History one) -> !isDue(one)).thenComparingLong(History::tried))
                .toList()) {
            DataVolume volume = byOrigin.get(due.origin());
            if (isDue(due)) {
                if (volume != null && hasRoom(volume, 1)) {
                    start(backups, volume, due.wanted());
                }
            } else if (volume == null || !isIn(backups, volume)) {
                long request = backups.readBacks().requested();
                var _ = shell.submitNow(
                        (it, now) -> write(List.of(it.reading(due.origin()).unread(request, "", now))));
            } else if (hasRoom(volume, 2)) {
                readBack(backups, volume, due.last().orElseThrow().number());
            }
        }
    }

    /** Whether it still exists, and has its last backup in the present location. */
    private boolean isIn(ClusterBackups backups, DataVolume volume) {
        String written = core.reading(volume.origin()).repository();
        return volume.kind() == DataVolume.Kind.PRESENT
                && (written.isEmpty()
                        || written.equals(repositories(backups, volume.origin())
                                .get(0)
                                .get(0)
                                .url()));
    }

    private boolean hasRoom(DataVolume volume, int share) {
        List<DataVolume> busy = running.values().stream().map(Running::volume).toList();
        return busy.size() < RUNNING_MAX / share
                && running.values().stream().noneMatch(one -> one.pauses() && volume.mayShareTasksWith(one.volume()))
                && busy.stream().filter(one -> one.node().equals(volume.node())).count() < RUNNING_ON_NODE_MAX / share;
    }

    private void start(ClusterBackups backups, DataVolume volume, long round) {
        List<BackupCalls.Repository> all = repositories(backups, volume.origin()).stream()
                .flatMap(List::stream)
                .toList();
        long readBack = backups.readBacks()
                .period()
                .map(any -> core.reading(volume.origin()).number())
                .orElse(0L);
        BackupCalls.Take order = new BackupCalls.Take(
                volume.framework(),
                volume.id(),
                all.get(0),
                volume.rules(),
                new BackupCalls.Keep(backups.keep().newest(), backups.keep().days(), readBack),
                all.subList(1, all.size()));
        track(
                volume,
                backups,
                true,
                nodes().take(volume.node(), order),
                taken -> succeeded(volume, round, taken, order.repository().url()),
                message -> failed(volume, round, message));
    }

    private void readBack(ClusterBackups backups, DataVolume volume, long number) {
        String origin = volume.origin();
        long request = backups.readBacks().requested();
        BackupCalls.ReadBack order =
                new BackupCalls.ReadBack(repositories(backups, origin).get(0).get(0), number);
        track(
                volume,
                backups,
                false,
                nodes().readBack(volume.node(), order),
                finding -> {
                    var _ = shell.submitNow(
                            (it, now) -> write(List.of(it.reading(origin).after(request, number, finding, now))));
                },
                why -> {
                    var _ = shell.submitNow(
                            (it, now) -> write(List.of(it.reading(origin).unread(request, why, now))));
                });
    }

    private <T> void track(
            DataVolume volume,
            ClusterBackups backups,
            boolean pauses,
            CompletableFuture<T> result,
            Consumer<T> succeeded,
            Consumer<String> failed) {
        Running run = new Running(volume, backups.location(), pauses, result);
        running.put(volume.origin(), run);
        var _ = result.whenCompleteAsync(
                (answer, failure) -> {
                    if (running.remove(volume.origin(), run)) {
                        if (failure == null) {
                            succeeded.accept(answer);
                        } else {
                            failed.accept(message(failure));
                        }
                        check();
                    }
                },
                context.loop());
    }

    private void succeeded(DataVolume volume, long round, BackupCalls.Taken taken, String repository) {
        var _ = shell.submitNow((it, now) -> {
            History history =
                    it.history(volume.origin()).orElse(History.of(volume)).succeeded(round, taken, now);
            Reading reading = it.reading(volume.origin());
            return write(
                    reading.repository().equals(repository)
                            ? List.of(history)
                            : List.of(history, reading.in(reading.generation(), repository)));
        });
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
        var _ = shell.submitNow((it, now) ->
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
