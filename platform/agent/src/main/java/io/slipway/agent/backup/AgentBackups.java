package io.slipway.agent.backup;

import io.slipway.agent.staging.DumpMark;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.Tar;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes, lists and restores the backups of an agent's volumes; see {@link BackupCalls}. Thread-safe; blocks. */
public final class AgentBackups {
    private static final Logger LOG = LoggerFactory.getLogger(AgentBackups.class);
    private static final Duration BACKUP_LIMIT = Duration.ofDays(2);
    private static final long RESERVE_BYTES = 64L << 20;
    private static final Pattern TOO_OLD = Pattern.compile("restic 0\\.(\\d|1[0-3])\\.\\d+");

    private final Path work;
    private final Map<String, String> environment;
    private final ForeignFiles files;
    private final Function<String, List<VolumeUser>> users;
    private final Clock clock;
    private final Hooks hooks;

    /** The order of a new leader waits for that of the one before. By repository. */
    private final Map<String, Semaphore> writers = new ConcurrentHashMap<>();

    private volatile CompletableFuture<?> recovery = CompletableFuture.completedFuture(null);

    /**
     * @param work a folder of its own, which need not exist
     * @param users returns the running tasks that have the volume with an id; may block
     */
    public AgentBackups(
            Path work,
            Map<String, String> environment,
            ForeignFiles files,
            Function<String, List<VolumeUser>> users,
            Clock clock) {
        this.work = work.toAbsolutePath();
        this.environment = environment;
        this.files = files;
        this.users = users;
        this.clock = clock;
        this.hooks = new Hooks(work.resolve("owed"));
    }

    /** Starts to finish what an earlier agent process has left of its backups. Does not block. */
    public void recover(List<VolumeUser> tasks, Executor blocking) {
        recovery = CompletableFuture.runAsync(
                () -> {
                    try {
                        if (Files.exists(work.resolve("scratch"))) {
                            files.delete(work.resolve("scratch"));
                        }
                        hooks.recover(tasks);
                    } catch (IOException e) {
                        LOG.warn("cannot clean up after an interrupted backup: {}", e.toString());
                    }
                },
                blocking);
    }

    /** Says whether this agent can write backups to a location. */
    public BackupCalls.Ability check(BackupCalls.Location location) {
        try {
            requireAbility(location);
            return new BackupCalls.Ability("");
        } catch (IOException e) {
            return new BackupCalls.Ability(String.valueOf(e.getMessage()));
        }
    }

    private void requireAbility(BackupCalls.Location location) throws IOException {
        ByteArrayOutputStream version = new ByteArrayOutputStream();
        FileTools.own()
                .read(work, List.of(program().toString(), "version"), version)
                .atMost(0);
        Matcher old = TOO_OLD.matcher(version.toString(StandardCharsets.UTF_8));
        if (old.find()) {
            throw new IOException(old.group() + " is too old; install 0.14 or later");
        }
        requireShared(location);
    }

    private Path program() throws IOException {
        return Stream.of(environment
                        .getOrDefault("PATH", "/usr/local/bin:/usr/bin")
                        .split(":"))
                .map(folder -> Path.of(folder, "restic"))
                .filter(file -> file.isAbsolute() && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() ->
                        new IOException("restic is not installed; install it there, or run 'slipway install backup'"));
    }

    /** A folder of the same name on this node's own disk would be lost together with the volumes. */
    private static void requireShared(BackupCalls.Location location) throws IOException {
        if (location.isFolder()) {
            String[] names = Path.of(location.address()).toFile().list();
            String series = location.series();
            if (names == null || (!series.isEmpty() && Stream.of(names).noneMatch(name -> name.contains(series)))) {
                throw new IOException("its folder " + location + " does not have the backups of the masters;"
                        + " mount the same file system on all nodes, or use S3");
            }
        }
    }

    private ResticShell open(BackupCalls.Repository repository, Optional<FileTools> asRoot) throws IOException {
        recovery.join();
        Files.createDirectories(
                work, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return new ResticShell(new ResticShell.Machine(program(), work, environment), repository, asRoot);
    }

    /** Lists the good backups, and writes nothing to the repository. */
    public BackupCalls.Snapshots snapshots(BackupCalls.Repository repository) throws IOException {
        try (ResticShell shell = open(repository, Optional.empty())) {
            return new BackupCalls.Snapshots(good(new Restic(shell), repository).stream()
                    .map(ResticSnapshot::shown)
                    .toList());
        }
    }

    /** Reads all backups of a repository with their data, and writes nothing to it. */
    public BackupCalls.Finding readBack(BackupCalls.ReadBack order) throws IOException, InterruptedException {
        BackupCalls.Repository repository = order.repository();
        requireAbility(repository.location());
        Semaphore turn = writers.computeIfAbsent(repository.url(), any -> new Semaphore(1));
        turn.acquire();
        try (ResticShell shell = open(repository, Optional.empty())) {
            Restic restic = new Restic(shell);
            Optional<String> damage = TimeLimit.of(
                    BACKUP_LIMIT,
                    shell::refusal,
                    () -> "it took more than " + BACKUP_LIMIT.toHours() + " hours",
                    restic::readBack);
            if (damage.isEmpty() && good(restic, repository).stream().allMatch(one -> one.number() < order.number())) {
                return new BackupCalls.Finding("backup " + order.number() + " is gone from " + repository);
            }
            return new BackupCalls.Finding(damage.orElse(""));
        } finally {
            turn.release();
        }
    }

    private static List<ResticSnapshot> good(Restic restic, BackupCalls.Repository repository) throws IOException {
        Optional<List<ResticSnapshot>> all = restic.snapshots();
        if (all.isEmpty()) {
            requireShared(repository.location());
        }
        return ResticSnapshot.good(all.orElse(List.of()));
    }

    /**
     * Fills an empty folder with a backup and verifies it. It writes nothing to the repository.
     *
     * @return the paths that the backup is limited to; none for a whole volume
     */
    public List<String> restore(BackupCalls.Restore order, Path folder) throws IOException {
        try (ResticShell shell =
                open(order.repository(), order.write().forImage() ? files.asRoot(true) : Optional.empty())) {
            Restic restic = new Restic(shell);
            ResticSnapshot snapshot = good(restic, order.repository()).stream()
                    .filter(one -> one.number() == order.number())
                    .findFirst()
                    .orElseThrow(() -> new IOException("backup " + order.number() + " does not exist any more"));
            long needed = snapshot.shown().bytes() + RESERVE_BYTES;
            if (Files.getFileStore(folder).getUsableSpace() < needed) {
                throw new IOException("the disk is too full for it; it needs " + (needed >> 20) + " MiB");
            }
            restic.restore(snapshot, folder);
            if (order.mark()) {
                Files.deleteIfExists(folder.resolve(BackupCalls.Restore.MARK)); // it may be a link
                Files.createFile(folder.resolve(BackupCalls.Restore.MARK));
            }
            Tar.flush(folder.resolveSibling(""));
            return Selection.onlyOf(snapshot.excludes());
        }
    }

    /** Backs up the folder of a volume, and only then deletes expired backups. */
    public BackupCalls.Taken take(BackupCalls.Take order, Path folder) throws IOException, InterruptedException {
        BackupCalls.Repository repository = order.repository();
        requireAbility(repository.location());
        if (repository.location().isFolder()) {
            Files.createDirectories(Path.of(repository.url()));
        }
        Semaphore turn = writers.computeIfAbsent(repository.url(), any -> new Semaphore(1));
        turn.acquire();
        try (ResticShell shell = open(repository, files.asRoot(false))) {
            return TimeLimit.of(
                    BACKUP_LIMIT,
                    "it took more than " + BACKUP_LIMIT.toHours() + " hours",
                    () -> take(new Restic(shell), order, folder.toAbsolutePath().normalize()));
        } finally {
            turn.release();
        }
    }

    private BackupCalls.Taken take(Restic restic, BackupCalls.Take order, Path folder) throws IOException {
        requireLoaded(folder);
        Optional<List<ResticSnapshot>> found = restic.snapshots();
        if (found.isEmpty()) {
            restic.create();
        }
        List<ResticSnapshot> earlier = found.orElse(List.of());
        Optional<ResticSnapshot> newest = ResticSnapshot.good(earlier).stream().findFirst();
        List<VolumeUser> hooked = VolumeUser.withCommands(users.apply(order.id()));
        List<String> warnings = new ArrayList<>();
        Selection saved;
        ConsistentCopy copy;
        Restic.Pass pass;
        try {
            hooks.before(hooked, order.rules().timeout());
            saved = select(restic, folder, order.rules(), hooked);
            copy = new ConsistentCopy(restic, saved, newest.map(ResticSnapshot::id), clock);
            restic.flush(folder);
            pass = copy.take(() -> users.apply(order.id()), order.rules().pause());
        } finally {
            warnings.addAll(hooks.after(hooked, order.rules().timeout()));
        }
        boolean dump = order.rules().prepared() && !saved.only().isEmpty();
        if (dump && pass.bytes() == 0) {
            throw new IOException("the command backup.before has left " + String.join(", ", saved.only())
                    + " empty, so the earlier backups stay the newest");
        }
        BackupCalls.Snapshot taken = new BackupCalls.Snapshot(
                newest.map(ResticSnapshot::number).orElseGet(() -> highest(order.earlier())) + 1,
                clock.now(),
                pass.bytes());
        requireLoaded(folder); // a restore may have come between
        restic.markGood(pass, taken.number());
        Duration watched = Duration.ofDays(Math.max(1, order.keep().days()));
        Optional<ResticSnapshot> larger = ResticSnapshot.muchLarger(
                        earlier, saved.only(), pass.bytes(), taken.time().minus(watched))
                .filter(_ -> dump);
        larger.map(ResticSnapshot::shown).ifPresent(before -> warnings.add(shrunk(before, taken, watched)));
        List<String> needless = new ArrayList<>(copy.drafts());
        needless.addAll(ResticSnapshot.expired(earlier, taken.time(), order.keep()));
        larger.map(ResticSnapshot::id).ifPresent(needless::remove);
        try {
            restic.forget(needless);
        } catch (IOException e) {
            warnings.add("old backups remain, because " + e.getMessage());
        }
        return new BackupCalls.Taken(taken, copy.paused(), String.join("; ", warnings));
    }

    private static String shrunk(BackupCalls.Snapshot before, BackupCalls.Snapshot now, Duration watched) {
        return "its dump has shrunk from " + Format.number(before.bytes()) + " to " + Format.number(now.bytes())
                + " bytes; if data was lost, restore with --snapshot " + before.number() + ", which is kept until "
                + before.time().plus(watched).truncatedTo(ChronoUnit.SECONDS);
    }

    /** A number must not mean two backups of one volume. An unreadable old repository must not prevent new ones. */
    private long highest(List<BackupCalls.Repository> repositories) {
        long highest = 0;
        for (BackupCalls.Repository one : repositories) {
            try {
                highest = snapshots(one).snapshots().stream()
                        .mapToLong(BackupCalls.Snapshot::number)
                        .reduce(highest, Math::max);
            } catch (IOException e) {
                LOG.warn("cannot continue the numbers of the backups in {}: {}", one, e.getMessage());
            }
        }
        return highest;
    }

    /** A backup of a database without its data would become the newest, and in time delete the good ones. */
    private static void requireLoaded(Path folder) throws IOException {
        List<String> paths = new DumpMark(folder).unloaded();
        if (!paths.isEmpty()) {
            throw new IOException("the restored " + String.join(", ", paths)
                    + " is not loaded yet, so the earlier backups stay the newest; see 'slipway volume list'");
        }
    }

    /** Without a task to write it, a dump would be missing or old, so the whole volume is saved. */
    private static Selection select(Restic restic, Path folder, BackupCalls.Rules rules, List<VolumeUser> hooked)
            throws IOException {
        Selection whole = new Selection(folder, List.of(), rules.exclude());
        if (rules.prepared()
                && hooked.stream()
                        .allMatch(user -> user.command(VolumeUser.Hook.BEFORE).isEmpty())) {
            if (rules.dumpOnly()) {
                throw new IOException("its task does not run, and only that can collect the data of all instances");
            }
            return whole;
        }
        Selection named = new Selection(folder, rules.only(), rules.exclude());
        List<String> missing = restic.missing(named);
        if (missing.isEmpty()) {
            return named;
        }
        if (rules.elsewhere()) {
            return whole;
        }
        throw new IOException(
                "the path '" + missing.get(0) + "' of backup.only is not in the volume, or has a symbolic link in it");
    }
}
