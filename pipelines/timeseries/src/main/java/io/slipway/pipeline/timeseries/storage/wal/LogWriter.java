package io.slipway.pipeline.timeseries.storage.wal;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Writes;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends changes to the log. A compactor seals a version and then reads the log; this appends and then reads the seal.
 * So either the compactor sees an entry, or this sees that it came too late and appends it again, whatever the clocks
 * say.
 *
 * <p>Queries hold the log in memory. So a process that has written much compacts it, and its writes wait while that
 * falls behind. Thread-safe.
 */
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private static final int MAX_ATTEMPTS = 20;

    /** So many writes are compacted, however small they are. */
    private static final int MAX_WRITES = 500;

    /** Larger merges, in times the log's weight, would hold up writes and are left to the upkeep. */
    private static final int MAX_REWRITTEN = 20;

    /** What this process has written to a track since it last began to compact it. */
    private static final class Backlog {
        private long weight;
        private CompletableFuture<Void> compaction = CompletableFuture.completedFuture(null);
    }

    private final ChunkTables tables;
    private final InstantSource clock;
    private final ObjLongConsumer<Track> compactor;
    private final Executor background;
    private final long maxWeight;
    private final AtomicLong lastVersion = new AtomicLong();
    private final Map<Track, Backlog> backlogs = new HashMap<>();

    /** @param compactor compacts a track, and rewrites at most segments of some weight for that */
    public LogWriter(
            ChunkTables tables,
            InstantSource clock,
            ObjLongConsumer<Track> compactor,
            Executor background,
            long maxWeight) {
        this.tables = tables;
        this.clock = clock;
        this.compactor = compactor;
        this.background = background;
        this.maxWeight = maxWeight;
    }

    /** A version above all that this process has used or seen sealed. */
    public long nextVersion() {
        Instant now = clock.instant();
        long nowUs = now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
        return lastVersion.updateAndGet(last -> Math.max(last + 1, nowUs));
    }

    /** The highest that this process has used. */
    long lastVersion() {
        return lastVersion.get();
    }

    /**
     * Appends entries to a track's own log that may be applied in any order, and that weigh so much together.
     *
     * @param states gets the state after each entry
     */
    public CompletableFuture<Void> append(
            Track track, Map<Bucket, List<byte[]>> entries, long weight, Consumer<ChunkTables.State> states) {
        List<Supplier<CompletableFuture<?>>> writes = new ArrayList<>();
        entries.forEach((bucket, some) -> some.forEach(entry -> writes.add(
                () -> append("metric " + track.metric(), version -> tables.append(track, bucket, version, entry))
                        .thenAccept(states))));
        return Writes.all(writes).thenCompose(stored -> account(track, weight + maxWeight / MAX_WRITES));
    }

    /** Appends one entry until its version is above the seal. The result is the state after that. */
    public CompletableFuture<ChunkTables.State> append(String log, LongFunction<CompletableFuture<Void>> entry) {
        return append(log, entry, 1);
    }

    /**
     * Appends an entry that is made from what the bucket holds, below every change that it has not seen. It seals its
     * own version first, so that other writers move past it. A higher seal means that a compaction may have missed it.
     *
     * @param entry is called for each attempt, and returns one or none
     */
    public void appendAfterReading(Track track, Bucket bucket, Supplier<Optional<byte[]>> entry, long weight) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            long version = nextVersion();
            tables.seal(version);
            entry.get().ifPresent(bytes -> StoreException.await(tables.append(track, bucket, version, bytes)));
            long sealed = StoreException.await(tables.state()).sealed();
            if (sealed == version) {
                StoreException.await(account(track, weight + maxWeight / MAX_WRITES));
                return;
            }
            lastVersion.accumulateAndGet(sealed, Math::max);
        }
        throw overtaken("metric " + track.metric());
    }

    private static StoreException overtaken(String log) {
        return StoreException.retry("compactions overtook a write of " + log + " " + MAX_ATTEMPTS
                + " times; check the clocks of the agents");
    }

    private CompletableFuture<ChunkTables.State> append(
            String log, LongFunction<CompletableFuture<Void>> entry, int attempt) {
        long version = nextVersion();
        return entry.apply(version).thenCompose(stored -> tables.state()).thenCompose(state -> {
            state.requireMigrated();
            if (version > state.sealed()) {
                return CompletableFuture.completedFuture(state);
            }
            lastVersion.accumulateAndGet(state.sealed(), Math::max);
            return attempt < MAX_ATTEMPTS
                    ? append(log, entry, attempt + 1)
                    : CompletableFuture.failedFuture(overtaken(log));
        });
    }

    private synchronized CompletableFuture<Void> account(Track track, long weight) {
        Backlog backlog = backlogs.computeIfAbsent(track, key -> new Backlog());
        backlog.weight += weight;
        if (backlog.weight >= maxWeight) {
            if (!backlog.compaction.isDone()) {
                return backlog.compaction.thenCompose(done -> account(track, 0));
            }
            backlog.weight = 0;
            backlog.compaction = CompletableFuture.runAsync(() -> compact(track), background);
        }
        return CompletableFuture.completedFuture(null);
    }

    private void compact(Track track) {
        try {
            compactor.accept(track, MAX_REWRITTEN * maxWeight);
        } catch (RuntimeException e) {
            LOG.warn("cannot compact metric {}, it will be repeated: {}", track.metric(), e.getMessage());
        }
    }
}
