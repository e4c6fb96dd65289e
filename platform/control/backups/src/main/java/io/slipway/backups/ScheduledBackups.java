package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.client.Backups;
import io.slipway.http.paths.Started;
import io.slipway.membership.epoch.Epochs;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes backups on the leader, one at a time: the shell of {@link BackupsCore}. Thread-safe. */
public final class ScheduledBackups {
    /** What is measured. */
    public static final List<Meter> METERS = List.of(
            Meter.counter("backup.runs", "Scheduled and requested backups, by result.", "result"),
            Meter.gauge("backup.last.success.timestamp.seconds", "When the last verified backup was taken; 0 if none."),
            Meter.gauge("backup.last.size.bytes", "Size of the last verified backup."),
            Meter.gauge("backup.overdue.seconds", "Time since a backup was due that has not succeeded yet."));

    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-backups", "Backups", "Takes and verifies scheduled backups.");
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);
    private static final Duration READ_BACK_LIMIT = Duration.ofHours(2);
    private static final Duration RUN_LIMIT = Duration.ofMinutes(20);

    private final ComponentContext context;
    private final Cluster cluster;
    private final Function<BackupLocation, BackupStore> stores;
    private final Executor blocking;
    private final Optional<EpochWatch> epochWatch;
    private final BackupsCore core = new BackupsCore();
    private final Shell<BackupsCore, BackupRecord, Void> shell;

    private volatile boolean leading;

    // On the loop only.
    private long started;
    private boolean running;
    private boolean requested;
    private boolean readingBack;

    /**
     * What is backed up.
     *
     * @param name differs between a cluster and a trial copy of it
     * @param master this master's host, for messages
     * @param state takes a plain backup
     * @param onBackup called after each good one
     */
    public record Cluster(
            String name,
            String master,
            Supplier<CompletableFuture<byte[]>> state,
            Runnable onBackup,
            Optional<Epochs> epochs,
            Optional<Revocations> revocations) {
        /** A cluster without epochs, whose backups are ordered by their times. */
        public Cluster(String name, String master, Supplier<CompletableFuture<byte[]>> state, Runnable onBackup) {
            this(name, master, state, onBackup, Optional.empty(), Optional.empty());
        }
    }

    ScheduledBackups(
            ComponentContext context,
            ReplicatedLog log,
            Cluster cluster,
            Function<BackupLocation, BackupStore> stores,
            Executor blocking) {
        this.context = context;
        this.cluster = cluster;
        this.stores = stores;
        this.blocking = blocking;
        this.epochWatch = cluster.epochs().map(EpochWatch::new);
        this.shell = new Shell<>(context.loop(), log, "backups", core, effect -> {}, new Role());
        context.metrics().declare(METERS);
        context.metrics()
                .gauges(
                        "backup.last.success.timestamp.seconds",
                        () -> sample(state -> state.results()
                                .last()
                                .map(last -> last.time().getEpochSecond())
                                .orElse(0L)));
        context.metrics()
                .gauges(
                        "backup.last.size.bytes",
                        () -> sample(state ->
                                state.results().last().map(StoredBackup::bytes).orElse(0L)));
        context.metrics()
                .gauges(
                        "backup.overdue.seconds",
                        () -> sample(
                                state -> state.overdue(context.clock().now()).toSeconds()));
        EventLoop.Timer _ = context.loop().every(CHECK_PERIOD, this::startIfDue);
    }

    /** Joins the log, which must not have been started yet. The context's loop can be shared. */
    public static Started start(ComponentContext context, ReplicatedLog log, Cluster cluster) {
        return start(context, log, cluster, progress -> {});
    }

    /** The same with a follower, which gets a source that any thread can ask. */
    public static Started start(
            ComponentContext context,
            ReplicatedLog log,
            Cluster cluster,
            Consumer<Supplier<Optional<BackupProgress>>> follower) {
        ScheduledBackups backups = new ScheduledBackups(context, log, cluster, BackupLocation::open, Blocking.THREADS);
        follower.accept(() -> BackupProgress.of(backups.core.state(), cluster.name()));
        return Started.serving(new BackupsApi(backups)).withHealth(backups::health);
    }

    private List<Metrics.Sample> sample(Function<BackupState, Long> value) {
        BackupState state = core.state();
        return leading && state.schedule().isPresent()
                ? List.of(Metrics.Sample.of(value.apply(state).doubleValue()))
                : List.of();
    }

    /** The master stays healthy without backups, so that upgrades and restores do not wait for them. */
    UnitHealth health() {
        BackupState state = core.state();
        List<Problem> problems =
                leading ? state.problems(cluster.name(), context.clock().now()) : List.of();
        String output = state.schedule()
                .map(schedule -> "scheduled at '" + schedule.cron() + "'")
                .orElse("none are scheduled; see 'slipway backup schedule --help'");
        return UNIT.well(problems.isEmpty() ? output : problems.get(0).cause()).withProblems(problems);
    }

    CompletableFuture<Backups.Status> status() {
        return shell.submit((it, now) -> Decision.reply(
                BackupStatus.of(it.state(), it.state().isPausedFor(cluster.name()), running || requested, now)));
    }

    /** Tries the location first, so that a mistake does not replace a schedule that works. */
    CompletableFuture<Boolean> change(ScheduleUpdate change) {
        String random = context.ids().hex(4);
        return shell.<BackupSchedule>submit(
                        (it, now) -> Decision.reply(change.applyTo(it.state().schedule(), now)))
                .thenCompose(schedule -> inStore(schedule, store -> {
                    BackupRun.probe(store, "slipway-probe-" + random);
                    return schedule;
                }))
                .thenCompose(schedule -> set(Optional.of(schedule), random).thenApply(done -> {
                    context.events()
                            .log(
                                    "backup-scheduled",
                                    "to",
                                    schedule.location().address(),
                                    "cron",
                                    schedule.cron(),
                                    "key",
                                    schedule.key().id());
                    return done;
                }));
    }

    CompletableFuture<Boolean> switchOff() {
        return set(Optional.empty(), context.ids().hex(4)).thenApply(done -> {
            context.events().log("backup-unscheduled");
            return done;
        });
    }

    private CompletableFuture<Boolean> set(Optional<BackupSchedule> schedule, String newSeries) {
        return shell.submit((it, now) -> {
            BackupRecord.Settings old = it.state().settings();
            BackupRecord.Results results = it.state().results();
            boolean own = old.owner().equals(cluster.name());
            requested &= schedule.isPresent();
            if (running
                    && !old.schedule().map(BackupSchedule::location).equals(schedule.map(BackupSchedule::location))) {
                running = false; // a location that hangs must not hold up its replacement
            }
            Optional<BackupRecord.ReadBack> elsewhere = it.state()
                    .readBack()
                    .filter(any -> !own || !address(old.schedule()).equals(address(schedule)))
                    .map(BackupRecord.ReadBack::anew);
            return write(
                    elsewhere,
                    new BackupRecord.Settings(schedule, cluster.name(), own ? old.series() : newSeries),
                    new BackupRecord.Results(
                            results.runs(),
                            now,
                            results.last().filter(any -> own),
                            results.failure().filter(any -> own && schedule.isPresent()),
                            it.state().due().filter(due -> own && schedule.isPresent() && due.isBefore(now)),
                            results.gaps()));
        });
    }

    private static Optional<String> address(Optional<BackupSchedule> schedule) {
        return schedule.map(it -> it.location().toString());
    }

    /** An installer without a key only says that it exists, and replaces no files. */
    CompletableFuture<Boolean> keep(BackupRecord.Installer sent) {
        return shell.submit((it, now) -> {
            if (sent.key().isEmpty()) {
                return it.state().installer().isPresent() ? write() : write(sent);
            }
            String key =
                    it.state().schedule().map(schedule -> schedule.key().id()).orElse(sent.key());
            if (!key.equals(sent.key())) {
                throw new BackupException(
                        "the installer knows the key " + sent.key() + ", but backups now have the key " + key);
            }
            return write(sent);
        });
    }

    private static Decision<BackupRecord, Void, Boolean> write(BackupRecord... records) {
        return new Decision<>(List.of(records), List.of(), true);
    }

    private static Decision<BackupRecord, Void, Boolean> write(
            Optional<BackupRecord.ReadBack> readBack, BackupRecord... records) {
        return write(Stream.concat(Stream.of(records), readBack.stream()).toArray(BackupRecord[]::new));
    }

    private void requireOwnSchedule(BackupState state) {
        schedule(state);
        if (state.isPausedFor(cluster.name())) {
            throw new BackupException(BackupState.PAUSED + "; 'slipway backup schedule' starts its own series");
        }
    }

    /** Asks for a read-back that begins after this call, also of volumes, and returns the number of the request. */
    CompletableFuture<Long> requestReadBack() {
        return shell.submit((it, now) -> {
            requireOwnSchedule(it.state());
            BackupRecord.ReadBack asked = it.state().reading().asked();
            context.loop().execute(this::startIfDue);
            return new Decision<>(List.of(asked), List.of(), asked.requested());
        });
    }

    /** A backup can begin meanwhile, so that a slow location delays none. */
    private void readBackIfDue(BackupState state, Instant start) {
        if (!leading || running || readingBack || state.isPausedFor(cluster.name()) || !state.isReadBackDue(start)) {
            return;
        }
        readingBack = true;
        CompletableFuture<StoredFiles> files = inStore(
                schedule(state),
                store -> StoredFiles.readBack(store, state.settings().series()));
        EventLoop.Timer limit = context.loop()
                .schedule(
                        READ_BACK_LIMIT,
                        () -> files.completeExceptionally(
                                new BackupException(schedule(state).location() + " did not deliver them within "
                                        + READ_BACK_LIMIT.toHours() + " hours")));
        var _ = files.whenCompleteAsync(
                (found, failure) -> {
                    limit.cancel();
                    readingBack = false;
                    var unusedWrite =
                            shell.submitNow((it, now) -> it.state().settings().equals(state.settings())
                                    ? afterReadBack(state, it.state(), found, failure, now)
                                    : write());
                },
                context.loop());
    }

    private static Decision<BackupRecord, Void, Boolean> afterReadBack(
            BackupState before, BackupState state, StoredFiles found, @Nullable Throwable failure, Instant now) {
        long request = before.reading().requested();
        if (failure != null) {
            return write(state.reading()
                    .failed(request, String.valueOf(Failures.cause(failure).getMessage()), now));
        }
        BackupRecord.ReadBack result = state.reading().after(request, found, now);
        boolean lastIsGone = state.results().last().equals(before.results().last())
                && state.results()
                        .last()
                        .filter(last ->
                                found.newest().isEmpty() || found.damaged().contains(last.name()))
                        .isPresent();
        return lastIsGone ? write(result, state.results().withLast(found.newest())) : write(result);
    }

    /** Asks for a backup that begins after this call, and returns how many runs will have ended with it. */
    CompletableFuture<Long> request() {
        return shell.submit((it, now) -> {
            requireOwnSchedule(it.state());
            requested = true;
            context.loop().execute(this::startIfDue);
            return Decision.reply(it.state().results().runs() + (running ? 2 : 1));
        });
    }

    /** Reads from the store of the schedule. */
    <T> CompletableFuture<T> read(Function<BackupStore, T> reader) {
        return shell.<BackupSchedule>submit((it, now) -> Decision.reply(schedule(it.state())))
                .thenCompose(schedule -> inStore(schedule, reader));
    }

    private static BackupSchedule schedule(BackupState state) {
        return state.schedule()
                .orElseThrow(() -> new BackupException("no backups are scheduled; begin with"
                        + " 'slipway backup schedule --to LOCATION --key-file FILE'"));
    }

    private <T> CompletableFuture<T> inStore(BackupSchedule schedule, Function<BackupStore, T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (BackupStore store = stores.apply(schedule.location())) {
                        return work.apply(store);
                    }
                },
                blocking);
    }

    private void watchEpoch() {
        BackupState state = core.state();
        if (leading && state.schedule().isPresent() && !state.isPausedFor(cluster.name())) {
            epochWatch.ifPresent(
                    watch -> watch.check(context.clock().nanoTime(), work -> inStore(schedule(state), work)));
        }
    }

    private void noteRevocations() {
        BackupState state = core.state();
        cluster.revocations()
                .filter(_ -> leading)
                .ifPresent(
                        notes -> notes.check(state.settings(), !state.isPausedFor(cluster.name()), stores, blocking));
    }

    private void startIfDue() {
        watchEpoch();
        noteRevocations();
        if (!requested && cluster.epochs().filter(Epochs::isAdopting).isPresent()) {
            return; // a restore that is given up must not leave the newest backup
        }
        BackupState state = core.state();
        Instant now = context.clock().now();
        if (!leading
                || running
                || state.isPausedFor(cluster.name())
                || !(requested
                        || state.nextRun(now).filter(next -> !next.isAfter(now)).isPresent())) {
            readBackIfDue(state, now);
            return;
        }
        requested = false;
        CompletableFuture<BackupRun.Outcome> run = cluster.state()
                .get()
                .thenCompose(plain -> inStore(
                        schedule(state),
                        store -> BackupRun.take(
                                store,
                                state,
                                plain,
                                now,
                                cluster.epochs().flatMap(new StoredEpochs(store)::exchange))));
        running = true;
        long number = ++started;
        EventLoop.Timer limit = context.loop()
                .schedule(
                        RUN_LIMIT,
                        () -> run.completeExceptionally(
                                new BackupException(schedule(state).location() + " did not respond within "
                                        + RUN_LIMIT.toMinutes() + " minutes")));
        var _ = run.exceptionally(this::failure)
                .thenAcceptAsync(
                        outcome -> {
                            limit.cancel();
                            if (running && number == started) {
                                ended(outcome);
                            }
                        },
                        context.loop());
    }

    private BackupRun.Outcome failure(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return new BackupRun.Outcome(
                Optional.empty(),
                Optional.of("the backup failed on master " + cluster.master() + ": "
                        + (cause instanceof BackupException ? cause.getMessage() : cause)),
                List.of());
    }

    private void ended(BackupRun.Outcome outcome) {
        running = false;
        var _ = shell.submitNow((it, now) -> write(
                it.state()
                        .readBack()
                        .filter(last ->
                                outcome.backup().isPresent() && !last.damage().isEmpty())
                        .map(BackupRecord.ReadBack::madeUpFor),
                it.state().results().after(outcome, now)));
        context.metrics().count("backup.runs", "result", outcome.backup().isPresent() ? "succeeded" : "failed");
        outcome.backup().ifPresent(backup -> {
            context.events().log("backup-written", "name", backup.name(), "bytes", String.valueOf(backup.bytes()));
            cluster.onBackup().run();
        });
        outcome.failure().ifPresent(message -> {
            LOG.warn("{}", message);
            context.events().log("backup-failed", "reason", message);
        });
        startIfDue();
    }

    private final class Role implements Shell.LeadershipListener<BackupsCore> {
        @Override
        public void leading(BackupsCore state) {
            leading = true;
            watchEpoch();
            cluster.revocations().ifPresent(Revocations::forget);
            noteRevocations();
        }

        @Override
        public void following() {
            leading = false;
            requested = false;
            running = false;
        }
    }
}
