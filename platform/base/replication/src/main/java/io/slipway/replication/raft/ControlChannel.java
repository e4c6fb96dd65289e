package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The channel of the records that are about the log itself: its {@link StoredLevel}, and requests for snapshots. A log
 * that does not keep its level has no such channel, and is at the latest level.
 *
 * <p>Levels can be read on any thread. Call the other methods under the lock of the {@link CommitPipeline}.
 */
final class ControlChannel {
    private final Snapshots snapshots;
    private volatile @Nullable StoredLevel level;
    private @Nullable Channel channel;

    ControlChannel(Snapshots snapshots) {
        this.snapshots = snapshots;
    }

    /** Stores the format level in the log from now on. */
    void open(StoredLevel stored, Channel joined) {
        channel = joined;
        level = stored;
    }

    int formatLevel() {
        StoredLevel stored = level;
        return stored == null ? FormatLevel.LATEST : stored.current();
    }

    boolean isFounding() {
        StoredLevel stored = level;
        return stored != null && stored.isFounding();
    }

    /** See {@link StoredLevel#founding}. Returns whether the log keeps its level. */
    boolean founding(boolean begun) {
        StoredLevel stored = level;
        if (stored != null) {
            stored.founding(begun);
        }
        return stored != null;
    }

    /** Appends a level, if this member leads in {@code term}; completes when that is committed. */
    CompletableFuture<Void> appendLevel(long term, int to) {
        return Objects.requireNonNull(channel).append(term, List.of(StoredLevel.encode(to)));
    }

    /** Asks all members for a snapshot; completes when the request is committed. */
    CompletableFuture<Void> requestSnapshots(long term) {
        return Objects.requireNonNull(channel).append(term, List.of(new byte[0]));
    }

    /** Applies the committed records of the channel {@code name}, if it is this one. */
    void apply(String name, List<byte[]> records, LogFolder folder) {
        if (name.equals(StoredLevel.NAME)) {
            applyLevels(records, folder);
            if (records.get(0).length == 0) {
                snapshots.request();
            }
        }
    }

    /** Applies the level that a snapshot has. */
    void restore(Snapshot snapshot, LogFolder folder) {
        Snapshot.State state = snapshot.of(StoredLevel.NAME);
        applyLevels(List.of(state.bytes()), folder);
        applyLevels(state.records(), folder);
    }

    private void applyLevels(List<byte[]> records, LogFolder folder) {
        StoredLevel stored = level;
        if (stored != null) {
            records.forEach(record -> stored.apply(record, folder));
        }
    }
}
