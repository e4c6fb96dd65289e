package io.slipway.replication.raft;

import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable log. An append is acknowledged when it is flushed to disk (fdatasync) on a majority of the members.
 *
 * <p>States: joining (of components); started, and waiting to take part (a founder with an empty folder waits for the
 * other founders, see {@link Bootstrap}; a new member waits until it is added); taking part; closed, for good. The
 * {@link CommitPipeline} handles appends and commits.
 *
 * <p>If the leader is closed or its process ends, another member leads within half a second; if its machine or network
 * is lost, within four. See {@link FastFailover}.
 */
public final class RaftLog implements ReplicatedLog {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);
    private static final long CLOSE_TIMEOUT_S = 10;

    /** The maximum number of waiting membership changes and backups; more fail with a RejectedExecutionException. */
    private static final int ADMIN_WAITING = 100;

    private final RaftLogConfig config;
    private final LogErrors errors;
    private final StoredKeys storedKeys;
    private final CommitPipeline pipeline;
    private final MembershipWatcher membershipWatcher;
    private final FastFailover failover;
    private final ExecutorService admin = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(ADMIN_WAITING), task -> daemon("log-admin", task));
    private @Nullable LogFolder folder;
    private @Nullable RatisMember member;
    private @Nullable Membership membership;
    private @Nullable Bootstrap bootstrap;
    private volatile Optional<LevelMigration> migration = Optional.empty();
    private volatile String door = "";
    private boolean started;
    private boolean closed;

    /** Creates the log; components have to join before it is started. */
    public RaftLog(RaftLogConfig config) {
        this.config = config;
        this.errors = new LogErrors(config.folder());
        this.storedKeys = new StoredKeys(config);
        this.pipeline = new CommitPipeline(errors, config.snapshotAfterBytes(), !config.isNetworked());
        this.membershipWatcher = new MembershipWatcher(config.own());
        this.failover = new FastFailover(config, new KnownMembers());
    }

    private final class KnownMembers implements FastFailover.Members {
        @Override
        public List<RaftLogConfig.Member> all() {
            return members().stream().map(MemberStatus::member).toList();
        }

        @Override
        public Optional<String> leader() {
            return membership().leader();
        }

        @Override
        public boolean startElection(String gone) throws IOException {
            return membership().startElection(gone);
        }
    }

    static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public synchronized LogChannel join(String name, LogListener listener) {
        if (started) {
            throw new IllegalStateException("'" + name + "' cannot join: the log has already been started");
        }
        return pipeline.join(name, listener);
    }

    /**
     * Stores a {@link FormatLevel} in this log: the latest if the log is new. An existing or restored log keeps its
     * level, unless that is below {@code lowest}: then the first leader raises it before its components lead, or the
     * log fails. Call it before {@link #start}, on all members.
     *
     * @param loop on which {@link #raiseFormatLevel} completes
     * @param backups the folder for the backup from before that, which is encrypted like the log
     */
    public void keepFormatLevel(EventLoop loop, int lowest, Path backups) {
        pipeline.keepLevel(new StoredLevel(loop));
        migration = Optional.of(new LevelMigration(config, lowest, backups));
    }

    /** Tells other members, when they ask, where this one serves clients. */
    public void announce(URI frontDoor) {
        door = frontDoor.toString();
    }

    /** What the present members have announced, by id, as of the last call of {@link #builds}. */
    public Map<String, URI> doors() {
        Map<String, URI> doors = membership().otherDoors();
        if (!door.isEmpty()) {
            doors.put(config.self(), URI.create(door));
        }
        return doors;
    }

    /** The builds of the members by id, within a second. For a member that does not answer, the last known one. */
    public CompletableFuture<Map<String, Build>> builds() {
        return membership().builds();
    }

    /** Whether this member leads, and found the log empty when it began to. Needs {@link #keepFormatLevel}. */
    public boolean isFounding() {
        return pipeline.isFounding();
    }

    /** The {@link FormatLevel}, as far as this member knows. */
    public int formatLevel() {
        return pipeline.formatLevel();
    }

    /**
     * Raises the log to {@link FormatLevel#LATEST}, unless it has that level. No member is added meanwhile.
     *
     * @return fails with {@link io.slipway.runtime.config.ConfigException} if a member does not answer or does not read
     * that level, and with {@link io.slipway.replication.NotLeadingException} if another member leads
     */
    public CompletableFuture<Void> raiseFormatLevel() {
        return membership().raiseLevel();
    }

    /** The id of the key of the log, as far as this member knows; empty if it is not encrypted. Does not block. */
    public Optional<String> encryptionKey() {
        return Optional.of(pipeline.key()).filter(key -> !key.equals(StoredKeys.PLAIN));
    }

    /** Asks the members of an encrypted log what they store; waits up to 5 s for each that does not answer. */
    public CompletableFuture<EncryptionStatus> encryption() {
        return membership().encryption();
    }

    /**
     * Encrypts the log with the newest key of this member, while it is in use. Needs {@link #keepFormatLevel}.
     *
     * @return completes when the members were told to drop their earlier files; {@link #encryption} shows when they
     *     have. Fails as {@link #raiseFormatLevel}, also if a member lacks the key
     */
    public CompletableFuture<Void> encrypt() {
        return membership().encrypt();
    }

    /**
     * Calls {@code watcher} for each change of the members after the start, when it is committed and known here. Runs
     * on a thread of the log, and must not block. Call it before {@link #start}.
     */
    public synchronized void onMembersChange(Consumer<MembersChange> watcher) {
        if (started) {
            throw new IllegalStateException("the log has already been started, so changes may have been missed");
        }
        membershipWatcher.watch(watcher);
    }

    /**
     * Returns when this member takes part, or waits to. A single member without a port leads by then; all others are
     * notified through their listeners.
     */
    @Override
    public synchronized void start() {
        started = true;
        LogFolder opened = LogFolder.open(config);
        try {
            begin(opened);
        } catch (RuntimeException e) {
            failover.close();
            close(member);
            member = null;
            pipeline.endClose();
            opened.close();
            throw e;
        }
        folder = opened;
    }

    /** Checks the files and delivers the snapshot, without keeping a reference to it. Returns its base. */
    private Position deliver(LogFolder opened) {
        Snapshot snapshot = opened.readSnapshot();
        membershipWatcher.begin(SegmentCheck.examine(
                opened.raft(), snapshot.base().index(), opened.flushed().index(), errors));
        pipeline.begin(opened, snapshot);
        return snapshot.base();
    }

    private void begin(LogFolder opened) {
        Position base = deliver(opened);
        RatisStateMachine machine =
                new RatisStateMachine(pipeline, membershipWatcher, opened, opened.flushed(), base, failover::leads);
        try {
            VoteFile.makeUp(opened.raft());
            boolean begins = !opened.isFresh() || (config.members().size() == 1 && !config.joining());
            if (begins && opened.isFresh()) {
                RatisMember.format(config, opened);
                opened.keep(Map.of(config.self(), opened.id()));
            }
            IdentityService introductions = new IdentityService(() -> identity(opened), () -> admit(opened));
            LivenessService liveness = new LivenessService(failover::considersDead);
            RatisMember created = RatisMember.create(
                    config,
                    opened,
                    machine,
                    (server, types) -> liveness.customize(introductions.customize(server, types), types),
                    begins);
            member = created;
            Membership known = new Membership(config, created, pipeline, admin, () -> identity(opened));
            membership = known;
            pipeline.attach(machine, opened, created, term -> migrate(term, known));
            created.start();
            if (begins) {
                membershipWatcher.found(
                        known.list().stream().map(MemberStatus::member).toList());
            }
            if (!opened.isFresh() && needsMigration(opened.markedLevel()).isPresent()) {
                admin.execute(() -> stopAmongOld(known));
            }
            if (!begins && !config.joining()) {
                Bootstrap asking = new Bootstrap(config, identity(opened), verdict -> decided(opened, verdict));
                bootstrap = asking;
                daemon("log-founding", asking).start();
            }
            if (!config.isNetworked()) {
                pipeline.ready().get(config.startTimeout().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LogException("interrupted while starting the log", e);
        } catch (TimeoutException e) {
            throw new LogException(
                    "the log in " + config.folder() + " did not start within " + config.startTimeout(), e);
        } catch (ExecutionException e) {
            throw errors.of(e.getCause() == null ? e : e.getCause());
        } catch (IOException | RuntimeException e) {
            throw errors.of(e);
        }
    }

    private Optional<LevelMigration> needsMigration(int level) {
        return migration.filter(one -> level < one.level());
    }

    private Optional<CompletableFuture<Void>> migrate(long term, Membership known) {
        return needsMigration(pipeline.formatLevel())
                .map(one -> CompletableFuture.runAsync(() -> one.run(term, pipeline, known), admin));
    }

    /** Members that are too old can only share a log that was not raised yet. This one must not follow them either. */
    private void stopAmongOld(Membership known) {
        try {
            known.refuseOld();
        } catch (LogException e) {
            pipeline.fail(e);
        }
    }

    /** The identity of this member. */
    private MemberIdentity identity(LogFolder opened) {
        RatisMember known = member;
        MemberIdentity.Stage waits = config.joining() ? MemberIdentity.Stage.JOINING : MemberIdentity.Stage.FOUNDING;
        return new MemberIdentity(
                        config.cluster(),
                        config.self(),
                        opened.id(),
                        known != null && known.hasBegun() ? MemberIdentity.Stage.BEGUN : waits,
                        config.joining() ? "" : Bootstrap.list(config),
                        opened.founders())
                .with(door, storedKeys.report(pipeline.key()));
    }

    /** This member waits, and is about to be added. */
    private MemberIdentity admit(LogFolder opened) {
        if (config.joining()) {
            takePart(opened, Map.of());
        }
        return identity(opened);
    }

    private void decided(LogFolder opened, Bootstrap.Verdict verdict) {
        if (verdict instanceof Bootstrap.Begin begin) {
            takePart(opened, begin.folders());
        } else if (verdict instanceof Bootstrap.Refuse refusal) {
            pipeline.fail(new LogException(refusal.why(), null));
        }
    }

    private synchronized void takePart(LogFolder opened, Map<String, String> founders) {
        RatisMember waits = member;
        if (closed || waits == null || waits.hasBegun()) {
            return;
        }
        try {
            RatisMember.format(config, opened);
            opened.keep(founders);
            waits.begin(config);
        } catch (IOException | RuntimeException e) {
            pipeline.fail(errors.of(e));
        }
    }

    /**
     * Whether the components have caught up with a leader since they last went back to a snapshot, which they do at the
     * start and when this member loses leadership. If true, it completes when they have applied what they got.
     */
    public CompletableFuture<Boolean> caughtUp() {
        return pipeline.caughtUp();
    }

    /** The id of the leader, as far as this member knows; may be outdated. */
    public Optional<String> leader() {
        return membership().leader();
    }

    /** Who leads as far as this member knows, or what to do so that a member can lead, as a message. */
    public String leaderStatus() {
        Membership known = membership();
        Bootstrap asking = bootstrap;
        return asking != null && !known.hasBegun() ? asking.status() : known.leaderStatus();
    }

    /**
     * On the leader: the time since a majority certainly followed it, in milliseconds. No other member can have been
     * elected in less than 1.5 s since then.
     */
    public long majorityContactMs() {
        return membership().majorityContactMs();
    }

    /** All members, as this one sees them; the leader has the most complete values. */
    public List<MemberStatus> members() {
        return membership().list();
    }

    /**
     * Adds a member, which must have been started to join. It first catches up, and has no vote until then.
     *
     * @return completes when the change is committed; fails with {@link io.slipway.replication.NotLeadingException} if
     *     another member leads, with {@link io.slipway.runtime.config.ConfigException} if it cannot be a member, and
     *     with {@link LogException} if it is unreachable or does not catch up
     */
    public CompletableFuture<Void> addMember(RaftLogConfig.Member added) {
        return membership().add(added);
    }

    /**
     * Removes a member; stop it afterwards. A leader cannot remove itself: it transfers leadership and refuses the
     * call, so that it can be repeated on the new leader.
     *
     * @return as {@link #addMember}
     */
    public CompletableFuture<Void> removeMember(String id) {
        return membership().remove(id);
    }

    /**
     * Adds a member and then removes another. With the same id twice, it adds a member again that has lost its disk and
     * was started to join. A leader cannot replace itself, as in {@link #removeMember}.
     *
     * @return as {@link #addMember}; after a failure both can be members, or neither: repeat the call to complete the
     *     change
     */
    public CompletableFuture<Void> replaceMember(String removed, RaftLogConfig.Member added) {
        return membership().replace(removed, added);
    }

    /**
     * Transfers leadership to another member.
     *
     * @return completes when that member leads; fails with {@link LogException} if it cannot, and this member still
     *     leads
     */
    public CompletableFuture<Void> transferLeadership(String successor) {
        return membership().transfer(successor);
    }

    /**
     * The states of all components at one log entry, as a file for {@link #restore}. Works on every member; the backup
     * of a follower may lack the latest acknowledged writes. It is encrypted like the log.
     *
     * @return completes with the content of the file
     */
    public CompletableFuture<byte[]> backup() {
        return backup(Optional.of(config.cipher()));
    }

    private CompletableFuture<byte[]> backup(Optional<LogCipher> cipher) {
        return CompletableFuture.supplyAsync(
                () -> Backup.of(config.cluster(), pipeline.replay(), pipeline.key())
                        .encode(cipher),
                admin);
    }

    /** The same without the key of the log, for a caller that encrypts it in another way before it is stored. */
    public CompletableFuture<byte[]> decryptedBackup() {
        return backup(Optional.empty());
    }

    /**
     * Creates a log from a backup in an empty folder, and does not start it. The cluster can have another name than in
     * the backup. Restore one member only, start it alone, and add the others to it.
     *
     * @param config the only founder; the new log is encrypted with its newest key, if it has one
     * @return the index of the last entry in the backup
     * @throws LogException if the file is damaged or no backup, or the folder is not empty; nothing is changed then
     * @throws io.slipway.runtime.config.ConfigException if {@code config} has more than one member
     */
    public static long restore(Path file, RaftLogConfig config) {
        return restore(file, name -> Backup.read(name, config.cipher()), config);
    }

    /** The same with the decrypted content of the file. */
    public static long restore(Path file, byte[] content, RaftLogConfig config) {
        return restore(file, name -> Backup.decode(content, name, config.cipher()), config);
    }

    private static long restore(Path file, Function<Path, Backup> reader, RaftLogConfig config) {
        Problems problems = new Problems();
        problems.check(
                config.members().size() == 1 && !config.joining(),
                config.members().size() + " members to restore, expected 1: start it alone and add the others");
        problems.throwIfAny();
        Backup backup = reader.apply(file);
        LogFolder.refuseUnlessEmpty(config.folder());
        try (LogFolder folder = LogFolder.open(config)) {
            folder.writeSnapshot(backup.restored(config.cipher()));
        } catch (IOException e) {
            throw new LogException(
                    "cannot restore the backup " + file + " into " + config.folder() + ": " + e
                            + ". Empty that folder, free some space or repair the disk, and try again",
                    e);
        }
        return backup.index();
    }

    private synchronized Membership membership() {
        Membership known = membership;
        if (known == null || closed) {
            throw new LogException("the log in " + config.folder() + " is not open", null);
        }
        return known;
    }

    /** The Ratis server of this log, once started. */
    @Nullable
    synchronized RatisMember member() {
        return member;
    }

    /** Writes a snapshot of all components, which replaces the log so far; completes when that is done. */
    CompletableFuture<@Nullable Void> takeSnapshot() {
        return pipeline.takeSnapshot();
    }

    @Override
    public void close() {
        RatisMember open;
        LogFolder held;
        Bootstrap asking;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            open = member;
            held = folder;
            asking = bootstrap;
        }
        if (asking != null) {
            asking.close();
        }
        admin.shutdown();
        failover.close();
        CompletableFuture<@Nullable Void> ended = pipeline.beginClose();
        if (held == null) {
            return;
        }
        try {
            ended.get(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("could not complete the writes in flight within {} s", CLOSE_TIMEOUT_S);
        }
        if (open != null) {
            open.handOver();
        }
        pipeline.endClose();
        close(open);
        held.close();
    }

    private static void close(@Nullable RatisMember open) {
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (IOException e) {
            LOG.warn("cannot close the log cleanly", e);
        }
    }
}
