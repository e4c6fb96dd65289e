package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Failures;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the components with Ratis: passes their appends to it, and committed entries back to them.
 *
 * <p>States: following; leading (from there back to following); closing; failed, for good. A leader whose log needs a
 * {@link LevelMigration} tells the components only after that.
 *
 * <p>Threads: components append on their loops. A separate thread ({@code log}) passes entries to Ratis, so that no
 * loop waits for Ratis' locks. Ratis' threads report commits.
 *
 * <p>INVARIANT: all mutable fields are guarded by {@code lock}. While holding it, Ratis is only called to read the log
 * and the role.
 */
final class CommitPipeline {
    private static final Logger LOG = LoggerFactory.getLogger(CommitPipeline.class);
    private static final long REASON_TIMEOUT_MS = 1000;

    private final LogErrors errors;
    private final boolean awaited;
    private final Object lock = new Object();
    private final Map<String, Channel> channels = new LinkedHashMap<>();
    private final Appends appends = new Appends();
    private final EntryKeys keys = new EntryKeys();
    private final Snapshots snapshots;
    private final ControlChannel control;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> RaftLog.daemon("log", task));
    private final CompletableFuture<@Nullable Void> ready = new CompletableFuture<>();

    /** Completes when nothing is in flight and nothing will be: after a close, or because the log has failed. */
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    private @Nullable LogFolder folder;
    private @Nullable RatisMember member;

    /** Starts the {@link LevelMigration} of a term; empty if the log needs none. */
    private LongFunction<Optional<CompletableFuture<Void>>> migration = any -> Optional.empty();

    /** Null from when components get an earlier state until somebody finds that they have got the rest. */
    private volatile @Nullable CompletableFuture<Boolean> caughtUp;

    private volatile LogCipher cipher = LogCipher.NONE;
    private Position applied = Position.START;
    private long term = -1;

    /** Whether components were told that they lead in {@link #term}. */
    private boolean announced;

    private boolean delivering = true;
    private boolean empty = true;
    private boolean pumping;
    private boolean closing;
    private boolean failed;

    /** @param awaited whether the start waits for {@link #ready}, and so reports entries that cannot be read */
    CommitPipeline(LogErrors errors, long snapshotAfterBytes, boolean awaited) {
        this.awaited = awaited;
        this.errors = errors;
        this.snapshots = new Snapshots(this, snapshotAfterBytes);
        this.control = new ControlChannel(snapshots);
    }

    Channel join(String name, LogListener listener) {
        synchronized (lock) {
            Channel channel = new Channel(name, listener, this);
            if (channels.putIfAbsent(name, channel) != null) {
                throw new IllegalStateException("a component named '" + name + "' has already joined");
            }
            return channel;
        }
    }

    /** Stores the format level in the log from now on. */
    void keepLevel(StoredLevel stored) {
        locked(() -> control.open(stored, join(StoredLevel.NAME, stored)));
    }

    int formatLevel() {
        return control.formatLevel();
    }

    boolean isFounding() {
        return control.isFounding();
    }

    /** Appends the latest level; completes when that is committed. */
    CompletableFuture<Void> raiseLevel() {
        synchronized (lock) {
            return control.appendLevel(term, FormatLevel.LATEST);
        }
    }

    /** Appends a level, if this member still leads in that term. */
    CompletableFuture<Void> raiseLevel(long inTerm, int to) {
        synchronized (lock) {
            return control.appendLevel(inTerm, to);
        }
    }

    /** The id of the key of the log, or {@link StoredKeys#PLAIN}. */
    String key() {
        return keys.committed();
    }

    /** Encrypts with {@code newKey} from now on, and writes an entry of at least {@code bytes} without an effect. */
    CompletableFuture<Void> fill(String newKey, int bytes) {
        synchronized (lock) {
            keys.writeWith(newKey, bytes);
            return control.appendLevel(term, formatLevel());
        }
    }

    /** Asks all members for a snapshot; completes when the request is committed. */
    CompletableFuture<Void> requestSnapshots() {
        synchronized (lock) {
            return control.requestSnapshots(term);
        }
    }

    /** @throws LogException if a later version has written the snapshot */
    private void admit(Snapshot snapshot) {
        control.restore(snapshot, Objects.requireNonNull(folder));
        refuseUnknown(snapshot.states().keySet());
        empty = snapshot.states().isEmpty();
        keys.found(snapshot.key());
    }

    /**
     * Delivers the {@code snapshot} in {@code opened}; Ratis continues with the entries after it.
     *
     * @throws LogException if it has states of components that did not join
     */
    void begin(LogFolder opened, Snapshot snapshot) {
        synchronized (lock) {
            folder = opened;
            cipher = opened.cipher();
            admit(snapshot);
            applied = snapshot.base();
            snapshots.setLatest(snapshot);
            deliver(snapshot);
        }
    }

    /** Sends appends to {@code created} from now on. */
    void attach(
            RatisStateMachine machine,
            LogFolder opened,
            RatisMember created,
            LongFunction<Optional<CompletableFuture<Void>>> migrates) {
        synchronized (lock) {
            member = created;
            migration = migrates;
            snapshots.begin(opened, machine, created);
        }
    }

    private void refuseUnknown(Set<String> names) {
        List<String> unknown =
                names.stream().filter(name -> !channels.containsKey(name)).toList();
        if (!unknown.isEmpty()) {
            throw errors.unknown(unknown);
        }
    }

    private void deliver(Snapshot snapshot) {
        caughtUp = null;
        for (Channel channel : channels.values()) {
            channel.restore(snapshot.of(channel.name()));
        }
    }

    /** Completes when this process becomes the leader for the first time; fails if committed entries cannot be read. */
    CompletableFuture<@Nullable Void> ready() {
        return ready;
    }

    /** See {@link RaftLog#caughtUp}. */
    CompletableFuture<Boolean> caughtUp() {
        CompletableFuture<Boolean> known = caughtUp;
        if (known != null) {
            return known;
        }
        synchronized (lock) {
            RatisMember of = member;
            if (of == null || failed || closing || !of.hasBegun() || (term < 0 && !of.isLatest(applied))) {
                return CompletableFuture.completedFuture(false);
            }
            known = channels.values().stream()
                    .map(Channel::caughtUp)
                    .reduce(CompletableFuture.completedFuture(true), (one, next) -> one.thenCompose(done -> next));
            caughtUp = known;
            return known;
        }
    }

    /** Called on a component's loop. */
    void append(long asked, Appends.Unit unit) {
        synchronized (lock) {
            if (term < 0 || asked != term || closing) {
                refuse(unit, "this process does not lead in term " + asked);
                return;
            }
            if (appends.isEmpty() && unit.channel.listener().loop().inLoop()) {
                // Holds the append until the loop's task ends, so that all appends of that task share one flush.
                answer(unit.channel, List.of());
            }
            appends.add(unit);
            pump();
        }
    }

    private static void refuse(Appends.Unit unit, String why) {
        unit.channel.answer(() -> unit.reply.completeExceptionally(new NotLeadingException(why)));
    }

    /** Starts the writer if it is idle and there is an entry to write. */
    private void pump() {
        if (!pumping && appends.isReady()) {
            pumping = true;
            writer.execute(this::write);
        }
    }

    /** Runs on the writer's thread, which keeps the entries in order. */
    private void write() {
        while (true) {
            Entry entry;
            RatisMember to;
            EntryKeys.Next with;
            synchronized (lock) {
                entry = term < 0 ? null : appends.next();
                to = member;
                if (entry == null || to == null) {
                    pumping = false;
                    return;
                }
                with = keys.take();
            }
            long madeIn = entry.stamp().term();
            try {
                to.write(entry.encode(cipher, with.key(), with.bytes()), failure -> notWritten(madeIn, failure));
            } catch (RuntimeException e) {
                fail(errors.of(e));
            }
        }
    }

    /** Ratis refused an entry. A loss of leadership is reported separately; any other reason is an error. */
    private void notWritten(long madeIn, Throwable failure) {
        boolean leads;
        synchronized (lock) {
            leads = term == madeIn && !closing;
        }
        if (leads && !isLossOfLeadership(failure)) {
            boolean stopping = failure instanceof ServerNotReadyException;
            failUnlessKnown(stopping ? errors.stoppedByItself() : errors.refusedEntry(failure));
        }
    }

    private static boolean isLossOfLeadership(Throwable failure) {
        return failure instanceof NotLeaderException
                || failure instanceof LeaderNotReadyException
                || failure instanceof LeaderSteppingDownException;
    }

    /** An entry of a component is committed. Called in order, on Ratis' thread. */
    void committed(LogEntryProto proto) {
        ByteBuffer bytes = proto.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        try {
            synchronized (lock) {
                if (failed) {
                    return;
                }
                apply(bytes, proto.getTerm(), proto.getIndex());
                logged(bytes.remaining());
                if (closing && appends.isEmpty()) {
                    ended.complete(null);
                }
                pump();
            }
        } catch (RuntimeException e) {
            failOrRefuseStart(errors.of(e));
        }
    }

    private void failOrRefuseStart(LogException cause) {
        if (!awaited || !ready.completeExceptionally(cause)) {
            fail(cause);
        }
    }

    /** See {@link Snapshots#logged}. Call it under the lock. */
    void logged(long bytes) {
        if (delivering && !failed) { // else components may still have writes that were never committed
            snapshots.logged(bytes);
        }
    }

    /** Components have already applied what this process appended. */
    private void apply(ByteBuffer bytes, long foundInTerm, long index) {
        Entry.Stamp stamp = Entry.Stamp.decode(bytes);
        if (!applied.admits(stamp, foundInTerm)) {
            LOG.warn("ignoring log entry {}: written for term {}, found in term {}", index, stamp.term(), foundInTerm);
            applied = applied.passing(foundInTerm, index);
            return;
        }
        applied = applied.after(stamp, foundInTerm, index);
        empty = false;
        keys.found(Entry.keyOf(bytes));
        LogFolder in = Objects.requireNonNull(folder);
        List<Appends.Unit> own = appends.committed(stamp);
        if (own == null) {
            Entry entry = Entry.decode(bytes, cipher);
            entry.appends().forEach(append -> control.apply(append.channel(), append.records(), in));
            if (delivering && !closing) {
                deliver(entry, index);
            }
            return;
        }
        Map<Channel, List<Appends.Unit>> byChannel = new LinkedHashMap<>();
        for (Appends.Unit unit : own) {
            control.apply(unit.channel.name(), unit.records, in);
            byChannel.computeIfAbsent(unit.channel, _ -> new ArrayList<>()).add(unit);
            snapshots.committed(unit, applied);
        }
        byChannel.forEach(this::answer);
        if (!announced && !closing) {
            announce(); // that was the entry of the migration
        }
    }

    /** Acknowledges the appends of one component, and releases what it appends in response. */
    private void answer(Channel channel, List<Appends.Unit> units) {
        appends.answering(channel);
        channel.answer(() -> {
            units.forEach(unit -> unit.reply.complete(null));
            synchronized (lock) {
                appends.answered(channel);
                pump();
            }
        });
    }

    private void deliver(Entry entry, long index) {
        for (Entry.Append append : entry.appends()) {
            Channel channel = channels.get(append.channel());
            if (channel == null) {
                throw errors.unknown(List.of(append.channel()));
            }
            if (!channel.covers(index)) {
                channel.committed(append.records());
            }
        }
    }

    /** An entry of Ratis itself is committed. */
    void passed(long passedTerm, long index) {
        synchronized (lock) {
            if (index > applied.index()) {
                applied = applied.passing(passedTerm, index);
            }
        }
    }

    /** This member was too far behind and has received a snapshot, which replaces everything before it. */
    void installed(Snapshot snapshot) {
        synchronized (lock) {
            if (failed || closing) {
                return;
            }
            snapshots.giveUp();
            snapshots.setLatest(snapshot);
            applied = snapshot.base();
            try {
                admit(snapshot);
            } catch (LogException e) {
                fail(e);
                return;
            }
            if (delivering) {
                deliver(snapshot);
            }
            LOG.info("installed a snapshot up to entry {}", applied.index());
        }
    }

    /** This process leads in {@code newTerm} and has applied everything before it. */
    void leaderReady(long newTerm) {
        runOnWriter(() -> lead(newTerm));
    }

    private void lead(long newTerm) {
        synchronized (lock) {
            RatisMember of = member;
            if (of == null || failed || closing || !of.leadsIn(newTerm)) {
                return; // leadership was lost again, before components were notified
            }
            term = newTerm;
            appends.begin(newTerm);
            keys.writeWith(keys.committed(), 0);
            if (empty && control.founding(true)) {
                cipher.keys().forEach(newer -> keys.writeWith(newer, 0));
                var _ = raiseLevel();
            }
            LOG.info("became leader in term {} at entry {}", newTerm, applied.index());
            migration
                    .apply(newTerm)
                    .ifPresentOrElse(running -> running.exceptionally(this::notMigrated), this::announce);
        }
    }

    private @Nullable Void notMigrated(Throwable failure) {
        failOrRefuseStart(errors.of(Failures.cause(failure)));
        return null;
    }

    /** Tells components that they lead. Call it under the lock. */
    private void announce() {
        long now = term;
        announced = true;
        ready.complete(null);
        channels.values().forEach(channel -> channel.leading(now));
    }

    /**
     * This process has lost leadership. The outcome of appends in flight is unknown, and components get their state
     * again.
     */
    void notLeader() {
        synchronized (lock) {
            RatisMember of = member;
            if (term < 0 || of == null) {
                return;
            }
            String why = "leadership was lost during the write: " + of.lostBecause(term)
                    + ". The write may have taken effect";
            term = -1;
            control.founding(false);
            snapshots.giveUp();
            appends.drop().forEach(unit -> refuse(unit, why));
            if (closing) {
                ended.complete(null);
                return;
            }
            if (!announced) {
                return; // components have only what is committed
            }
            announced = false;
            delivering = false;
            channels.values().forEach(Channel::following);
        }
        LOG.info("lost leadership");
        runOnWriter(this::deliverAgain);
    }

    private void deliverAgain() {
        try {
            synchronized (lock) {
                LogFolder from = folder;
                RatisMember of = member;
                if (from == null || of == null || failed || closing) {
                    return;
                }
                if (!of.isAlive()) {
                    stopped();
                    return;
                }
                Replay replay = Replay.of(from, of, applied.index());
                deliver(replay.snapshot());
                replay.entries().forEach(counted -> deliver(counted.entry(), counted.index()));
                delivering = true;
            }
        } catch (RuntimeException e) {
            failUnlessKnown(errors.of(e));
        }
    }

    /** Everything that is committed and known here, as a snapshot and the entries after it. */
    Replay replay() {
        synchronized (lock) {
            LogFolder from = folder;
            RatisMember of = member;
            if (from == null || of == null || failed || closing) {
                throw new LogException("the log in " + errors.folder() + " is not open", null);
            }
            if (!of.hasBegun()) {
                throw new LogException("the log in " + errors.folder() + " has not been started and is empty", null);
            }
            return Replay.of(from, of, applied.index());
        }
    }

    /** Runs {@code task} on the writer's thread: meanwhile, no entry is passed to Ratis. */
    void runOnWriter(Runnable task) {
        try {
            writer.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("closed meanwhile", e);
        }
    }

    void writeFailed(Throwable cause) {
        fail(errors.notWritten(cause));
    }

    void snapshotFailed(Throwable cause) {
        fail(errors.snapshotNotWritten(cause));
    }

    /** Ratis has stopped, which it does after an unrecoverable error. */
    void stopped() {
        boolean expected;
        synchronized (lock) {
            expected = closing || failed;
        }
        if (!expected) {
            failUnlessKnown(errors.stoppedByItself());
        }
    }

    /** Fails with {@code symptom}, unless the cause becomes known shortly: Ratis reports the two in any order. */
    private void failUnlessKnown(LogException symptom) {
        runOnWriter(() -> {
            try {
                ended.get(REASON_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("no other cause was reported", e);
            }
            fail(symptom);
        });
    }

    /** Ends everything and notifies all components. */
    void fail(LogException cause) {
        synchronized (lock) {
            if (failed || closing) {
                return;
            }
            failed = true;
            term = -1;
            snapshots.giveUp();
            appends.drop().forEach(unit -> refuse(unit, "the log failed during the write"));
            channels.values().forEach(channel -> channel.failed(cause));
        }
        ready.complete(null);
        ended.complete(null);
    }

    /** Requests the state of every component. Call it under the lock. */
    void collect(Snapshots.Attempt attempt) {
        for (Channel channel : channels.values()) {
            Position now = applied;
            channel.onLoop(() -> {
                Supplier<byte[]> state = channel.listener().snapshot();
                synchronized (lock) {
                    take(attempt, channel, state, now);
                }
            });
        }
    }

    /**
     * A component has captured its state. On a leader it contains all appends so far, and is valid once they are
     * committed. On a follower it contains everything delivered before the request.
     */
    private void take(Snapshots.Attempt attempt, Channel channel, Supplier<byte[]> state, Position whenAsked) {
        if (channel.leadingTerm() < 0) {
            snapshots.captured(attempt, channel, state, whenAsked);
        } else if (channel.leadingTerm() != term) {
            snapshots.giveUp();
        } else {
            Appends.Unit last = appends.lastOf(channel);
            if (last == null) {
                snapshots.captured(attempt, channel, state, applied);
            } else {
                last.endEntry();
                snapshots.capturedAhead(attempt, channel, state, last);
            }
        }
    }

    /** Runs {@code task} under the lock. */
    void locked(Runnable task) {
        synchronized (lock) {
            task.run();
        }
    }

    int components() {
        return channels.size();
    }

    /** Writes a snapshot of all components, which replaces the log so far; completes when that is done. */
    CompletableFuture<@Nullable Void> takeSnapshot() {
        synchronized (lock) {
            return snapshots.begin();
        }
    }

    /** Refuses new appends; completes when those in flight are written and acknowledged. */
    CompletableFuture<@Nullable Void> beginClose() {
        synchronized (lock) {
            closing = true;
            appends.releaseAll();
            pump();
            if (term < 0 || failed || appends.isEmpty()) {
                ended.complete(null);
            }
            return ended;
        }
    }

    /** Drops what is still in flight, and ends the threads. */
    void endClose() {
        synchronized (lock) {
            closing = true;
            term = -1;
            appends.drop().forEach(unit -> refuse(unit, "the log was closed during the write"));
        }
        writer.shutdown();
        snapshots.close();
    }
}
