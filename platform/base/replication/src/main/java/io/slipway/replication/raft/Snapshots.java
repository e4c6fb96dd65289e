package io.slipway.replication.raft;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots. Components capture their states at different times, so the states belong to different positions of
 * the log; the log is needed from the earliest of them on.
 *
 * <p>Guarded by the {@link CommitPipeline}. Encoding and writing run without its lock, on their own thread, so no
 * component waits for them.
 */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final CommitPipeline pipeline;
    private final long afterBytes;
    private final ExecutorService files =
            Executors.newSingleThreadExecutor(task -> RaftLog.daemon("log-snapshot", task));
    private @Nullable LogFolder folder;
    private @Nullable RatisStateMachine machine;
    private @Nullable RatisMember member;
    private @Nullable Attempt attempt;
    private long bytesSince;
    private long lastSize;

    /** Whether the leader has asked for a snapshot that has not begun yet. */
    private boolean requested;

    /** A snapshot in progress. */
    static final class Attempt {
        private final Map<String, Given> given = new HashMap<>();
        private final Map<Appends.Unit, Ahead> ahead = new HashMap<>();
        private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        private @Nullable Position base;
        private boolean requested;

        private record Ahead(Channel channel, Supplier<byte[]> state) {}

        /** A component's state, and the last entry that it contains. */
        private record Given(long index, Supplier<byte[]> state, int firstLevel) {}

        private Snapshot encode(Position earliest, int level) {
            Map<String, Snapshot.State> states = new HashMap<>();
            given.forEach((name, of) -> {
                if (of.firstLevel <= level) {
                    states.put(name, new Snapshot.State(of.index, of.state.get()));
                }
            });
            return Snapshot.of(states, earliest);
        }
    }

    Snapshots(CommitPipeline pipeline, long afterBytes) {
        this.pipeline = pipeline;
        this.afterBytes = afterBytes;
    }

    void begin(LogFolder where, RatisStateMachine stateMachine, RatisMember of) {
        folder = where;
        machine = stateMachine;
        member = of;
    }

    /** Sets the latest snapshot, which was read at the start or received. */
    void setLatest(Snapshot latest) {
        lastSize = latest.size();
        bytesSince = 0;
    }

    /** Counts committed bytes, and starts a snapshot when the log has grown by the size of the last one. */
    void logged(long bytes) {
        bytesSince += bytes;
        if (attempt == null && (requested || bytesSince >= Math.max(afterBytes, lastSize))) {
            begin();
        }
    }

    /** Makes the next call of {@link #logged} start a snapshot, after one that is in progress. */
    void request() {
        requested = true;
    }

    /** Starts a snapshot, unless one is in progress. */
    CompletableFuture<@Nullable Void> begin() {
        Attempt present = attempt;
        if (present != null) {
            return present.done;
        }
        Attempt begun = new Attempt();
        attempt = begun;
        begun.requested = requested;
        requested = false;
        bytesSince = 0;
        pipeline.collect(begun);
        return begun.done;
    }

    /** The state of {@code channel} is valid up to {@code position}. */
    void captured(Attempt of, Channel channel, Supplier<byte[]> state, Position position) {
        if (!of.equals(attempt)) {
            return;
        }
        of.given.put(
                channel.name(),
                new Attempt.Given(position.index(), state, channel.listener().firstLevel()));
        Position base = of.base;
        if (base == null || position.index() < base.index()) {
            of.base = position;
        }
        Position earliest = of.base;
        if (of.given.size() == pipeline.components() && earliest != null) {
            try {
                files.execute(() -> write(of, earliest));
            } catch (RejectedExecutionException e) {
                giveUp();
            }
        }
    }

    /** The state of {@code channel} is valid once {@code last} is committed. */
    void capturedAhead(Attempt of, Channel channel, Supplier<byte[]> state, Appends.Unit last) {
        if (of.equals(attempt)) {
            of.ahead.put(last, new Attempt.Ahead(channel, state));
        }
    }

    /** {@code unit} is committed. */
    void committed(Appends.Unit unit, Position position) {
        Attempt present = attempt;
        Attempt.Ahead ahead = present == null ? null : present.ahead.remove(unit);
        if (present != null && ahead != null) {
            captured(present, ahead.channel, ahead.state, position);
        }
    }

    /** Drops the snapshot, because its states may contain writes that were not committed. */
    void giveUp() {
        Attempt present = attempt;
        attempt = null;
        if (present != null) {
            requested |= present.requested;
            present.done.complete(null);
        }
    }

    /** All states are captured; {@code of} does not change any more. */
    private void write(Attempt of, Position earliest) {
        LogFolder where = folder;
        RatisStateMachine stateMachine = machine;
        RatisMember shortened = member;
        if (where == null || stateMachine == null || shortened == null) {
            return;
        }
        long size = 0;
        try {
            if (earliest.index() >= 0) {
                Snapshot snapshot = of.encode(earliest, pipeline.formatLevel()).withKey(pipeline.key());
                size = where.writeSnapshot(snapshot);
                stateMachine.snapshotWritten(earliest);
                shortened.purge();
                LOG.info(
                        "wrote a snapshot of {} components up to entry {}",
                        snapshot.states().size(),
                        earliest.index());
            }
        } catch (IOException | RuntimeException e) {
            pipeline.snapshotFailed(e);
        } finally {
            long written = size;
            pipeline.locked(() -> {
                lastSize = written;
                if (of.equals(attempt)) {
                    attempt = null;
                }
                if (requested) {
                    pipeline.logged(0);
                }
            });
            of.done.complete(null);
        }
    }

    void close() {
        files.shutdown();
        try {
            if (!files.awaitTermination(10, java.util.concurrent.TimeUnit.SECONDS)) {
                LOG.warn("a snapshot is still being written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
