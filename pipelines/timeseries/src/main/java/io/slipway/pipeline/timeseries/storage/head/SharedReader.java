package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.OwnEntries;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Follows the shared log. A process appends one entry at a time, so a position for each writer tells what is new,
 * whatever the clocks say. Thread-safe.
 */
public final class SharedReader {
    /** A change that failed may have left no notice, so no cache is kept for longer. */
    private static final Duration MAX_AGE = Duration.ofMinutes(15);

    private static final int MAX_ATTEMPTS = 5;

    private final ChunkTables tables;
    private final InstantSource clock;
    private final OwnEntries own;
    private final Map<Long, Long> positions = new HashMap<>();
    private final AtomicLong begun = new AtomicLong();
    private long finished;
    private @Nullable StoreException failure;
    private LogView view;
    private long viewHead = -1;
    private long viewSinceMs;

    public SharedReader(ChunkTables tables, InstantSource clock, OwnEntries own) {
        this.tables = tables;
        this.own = own;
        this.clock = clock;
        view = new LogView(tables, 0, Map.of());
    }

    /** A view with all entries that were complete before this call. Callers that come during a read share the next. */
    public LogView view() {
        long earlier = begun.get();
        synchronized (this) {
            if (finished <= earlier) {
                long number = begun.incrementAndGet();
                try {
                    follow();
                    failure = null;
                } catch (StoreException e) {
                    failure = e; // or each of the waiting callers would wait for a timeout of its own
                }
                finished = number;
            }
            if (failure != null) {
                throw new StoreException(failure.kind(), String.valueOf(failure.getMessage()), failure);
            }
            return view;
        }
    }

    /** The log is only trimmed after a new checkpoint. So if that is the same after a read, the read was complete. */
    private void follow() {
        Map<Long, Long> heads = StoreException.await(tables.sharedHeads());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            boolean outdated = isOutdated(heads);
            if (outdated) {
                begin(checkpointOf(heads));
            }
            if (!readUpTo(heads) && (!outdated || heads.isEmpty())) {
                return;
            }
            heads = StoreException.await(tables.sharedHeads());
            if (checkpointOf(heads) == viewHead) {
                return;
            }
        }
        throw StoreException.retry("the shared log was compacted while it was read; try again");
    }

    private static long checkpointOf(Map<Long, Long> heads) {
        return heads.getOrDefault(ChunkTables.CHECKPOINTS, 0L);
    }

    /** A head only falls in a restore. */
    private boolean isOutdated(Map<Long, Long> heads) {
        return checkpointOf(heads) != viewHead
                || Math.abs(clock.millis() - viewSinceMs) > MAX_AGE.toMillis()
                || positions.entrySet().stream().anyMatch(one -> one.getValue() > heads.getOrDefault(one.getKey(), 0L));
    }

    /** A restored table can lack the last checkpoint. An earlier one or none is right too, since less is trimmed. */
    private void begin(long head) {
        var found = new TreeMap<Long, byte[]>();
        if (head > 0) {
            tables.readShared(ChunkTables.CHECKPOINTS, new Versions(0, head), (version, entry) -> {
                found.clear();
                found.put(version, entry);
                return true;
            });
        }
        Map.Entry<Long, byte[]> last = found.lastEntry();
        view = last == null
                ? new LogView(tables, 0, Map.of())
                : new LogView(tables, last.getKey(), SharedEntries.readCheckpoint(last.getValue()));
        own.forget(view.checkpoint());
        positions.clear();
        viewHead = head;
        viewSinceMs = clock.millis();
    }

    /** Returns false if nothing was read from the table. A head can be visible a moment before its entry. */
    private boolean readUpTo(Map<Long, Long> heads) {
        boolean read = false;
        for (var head : heads.entrySet()) {
            long writer = head.getKey();
            long position = positions.getOrDefault(writer, view.checkpoint());
            if (writer != ChunkTables.CHECKPOINTS && head.getValue() > position) {
                var versions = new Versions(position + 1, head.getValue());
                ChunkTables.LogReader reader = (version, entry) -> {
                    view.add(version, entry);
                    positions.put(writer, version);
                    return true;
                };
                if (!own.read(writer, versions, reader)) {
                    read = true;
                    tables.readShared(writer, versions, reader);
                }
            }
        }
        return read;
    }
}
