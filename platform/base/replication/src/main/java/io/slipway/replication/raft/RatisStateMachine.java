package io.slipway.replication.raft;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' state machine; passes all calls to the {@link CommitPipeline}. Runs on Ratis' threads.
 *
 * <p>A member that is too far behind receives a snapshot: Ratis puts it into the folder's {@code incoming}, calls
 * {@link #pause}, deletes the log that the snapshot covers, and calls {@link #reinitialize}. {@code pause} makes the
 * snapshot durable, so at any moment one of the two is on the disk.
 */
final class RatisStateMachine extends BaseStateMachine {
    private final CommitPipeline pipeline;
    private final MembershipWatcher membershipWatcher;
    private final LogFolder folder;
    private final FlushMark flushMark;
    private final Consumer<String> leaders;
    private final Data data = new Data();

    /** The snapshot that Ratis knows, and the one to report at its next request. */
    private volatile Position snapshot;

    private volatile Position written;
    private volatile @Nullable Snapshot received;
    private volatile long configuredIn;
    private volatile @Nullable Thread segmentWriter;

    /** The term of the last committed entry of Ratis itself; each term begins with one. */
    private long begunTerm = -1;

    private long awaitedAfter;
    private CompletableFuture<@Nullable Void> awaitedTerm = CompletableFuture.completedFuture(null);

    /** @param leaders called with the id of each new leader; must return immediately */
    RatisStateMachine(
            CommitPipeline pipeline,
            MembershipWatcher membershipWatcher,
            LogFolder folder,
            FlushMark flushMark,
            Position snapshot,
            Consumer<String> leaders) {
        this.pipeline = pipeline;
        this.membershipWatcher = membershipWatcher;
        this.folder = folder;
        this.flushMark = flushMark;
        this.leaders = leaders;
        this.snapshot = snapshot;
        this.written = snapshot;
    }

    /** The log up to {@code position} is not needed any more. */
    synchronized void snapshotWritten(Position position) {
        if (position.index() > written.index()) { // else a later snapshot was received meanwhile
            written = position;
        }
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(this::setApplied);
    }

    private void setApplied() {
        if (snapshot.index() >= 0) {
            setLastAppliedTermIndex(TermIndex.valueOf(snapshot.term(), snapshot.index()));
        }
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
        try {
            received = folder.adopt();
        } catch (MissingKeyException e) {
            pipeline.fail(e);
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the received snapshot", e);
        }
    }

    @Override
    public void reinitialize() {
        Snapshot adopted = received;
        if (adopted != null && adopted.base().index() > snapshot.index()) {
            received = null;
            synchronized (this) {
                snapshot = adopted.base();
                written = adopted.base();
            }
            pipeline.installed(adopted);
        }
        getLifeCycle().startAndTransition(this::setApplied);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        pipeline.committed(entry);
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        pipeline.passed(term, index);
        super.notifyTermIndexUpdated(term, index);
        synchronized (this) {
            begunTerm = Math.max(begunTerm, term);
            if (begunTerm > awaitedAfter) {
                awaitedTerm.complete(null);
            }
        }
    }

    /** Completes when a leader of a term after {@code term} has committed an entry. For one caller at a time. */
    synchronized CompletableFuture<@Nullable Void> termAfter(long term) {
        awaitedAfter = term;
        awaitedTerm = new CompletableFuture<>();
        if (begunTerm > term) {
            awaitedTerm.complete(null);
        }
        return awaitedTerm;
    }

    /** The first entry of a leader's term is of this kind. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        configuredIn = term;
        membershipWatcher.committed(index, configuration);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        leaders.accept(leader.toString());
    }

    @Override
    public void notifyLeaderReady() {
        pipeline.leaderReady(configuredIn);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        pipeline.notLeader();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        pipeline.writeFailed(cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        pipeline.stopped();
    }

    @Override
    public DataApi data() {
        return data;
    }

    /** Called by the segment writer before each flush and truncation, on its thread. */
    private final class Data implements DataApi {
        @Override
        public CompletableFuture<Void> flush(long index) {
            segmentWriter = Thread.currentThread();
            return mark(() -> flushMark.flushing(index));
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            return mark(() -> flushMark.takenBack(index));
        }

        private CompletableFuture<Void> mark(Marking marking) {
            try {
                marking.run();
                return CompletableFuture.completedFuture(null);
            } catch (IOException e) {
                pipeline.writeFailed(e);
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    private interface Marking {
        void run() throws IOException;
    }

    /**
     * Wakes Ratis' segment writer. It waits for work in steps of one second, and does not notice when its log is
     * closed. Call this only after the close: interrupting a write closes its file.
     */
    void wakeSegmentWriter() {
        Thread writer = segmentWriter;
        if (writer != null && writer.getState() == Thread.State.TIMED_WAITING) {
            writer.interrupt();
        }
    }

    /** The snapshot is already written when Ratis requests one; this only returns its index. */
    @Override
    public long takeSnapshot() {
        snapshot = written;
        return snapshot.index();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return new Storage();
    }

    private final class Storage implements StateMachineStorage {
        @Override
        public void init(RaftStorage storage) {
            // LogFolder has the snapshots
        }

        @Override
        public @Nullable SnapshotInfo getLatestSnapshot() {
            Position latest = snapshot;
            return latest.index() < 0
                    ? null
                    : new StoredSnapshot(TermIndex.valueOf(latest.term(), latest.index()), folder);
        }

        @Override
        public File getSnapshotDir() {
            return folder.outgoing().toFile();
        }

        @Override
        public File getTmpDir() {
            return folder.incoming().toFile();
        }

        @Override
        public void format() {
            // done by LogFolder
        }

        @Override
        public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
            // done by LogFolder
        }
    }

    private static final class StoredSnapshot implements SnapshotInfo {
        private final TermIndex at;
        private final LogFolder folder;
        private @Nullable List<FileInfo> files;

        StoredSnapshot(TermIndex at, LogFolder folder) {
            this.at = at;
            this.folder = folder;
        }

        @Override
        public TermIndex getTermIndex() {
            return at;
        }

        /** Only called when the snapshot is about to be sent. */
        @Override
        public synchronized List<FileInfo> getFiles() {
            List<FileInfo> known = files;
            if (known == null) {
                try {
                    known = List.of(new FileInfo(folder.offer(at.getIndex()), null));
                    files = known;
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot send the snapshot at " + at + "", e);
                }
            }
            return known;
        }
    }
}
