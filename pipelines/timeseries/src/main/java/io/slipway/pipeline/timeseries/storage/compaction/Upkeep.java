package io.slipway.pipeline.timeseries.storage.compaction;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.head.LogView;
import io.slipway.pipeline.timeseries.storage.head.SharedReader;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.LogWriter;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Compacts and cleans all tracks of a keyspace. Those with points in the shared log are visited together in a round,
 * which ends with a checkpoint; all others one by one. Only {@link #unsettled} is thread-safe.
 */
public final class Upkeep {
    /** The time between visits of a track without work. The deletion of a whole bucket leaves no sign in the log. */
    private static final Duration REST = Duration.ofHours(1);

    /** After a checkpoint, a query of a track that failed reads the table. With more failures, it is not written. */
    private static final int MAX_FAILED = 8;

    /** @param version that of the track's last change when it was visited */
    private record Visit(long version, long dueMs) {}

    private final ChunkTables tables;
    private final SharedReader shared;
    private final LogWriter log;
    private final Compactor compactor;
    private final Cleaner cleaner;
    private final Duration compactAfter;
    private final long maxWeight;
    private final Map<Track, Visit> visits = new HashMap<>();
    private long roundDueMs;

    /** @param maxWeight the weight of the shared log at which a round does not wait for its time */
    public Upkeep(
            SharedReader shared,
            LogWriter log,
            Compactor compactor,
            Cleaner cleaner,
            Duration compactAfter,
            long maxWeight) {
        tables = cleaner.tables();
        this.shared = shared;
        this.log = log;
        this.compactor = compactor;
        this.cleaner = cleaner;
        this.compactAfter = compactAfter;
        this.maxWeight = maxWeight;
    }

    /**
     * Does all that is due.
     *
     * @throws StoreException if a track failed; the others were visited
     */
    public void run() {
        StoreException.tryEach(List.<Runnable>of(this::compactSharedLog, this::visitOthers), Runnable::run);
    }

    /** The part of {@link #run} for the shared log, which fills faster and is cheap to look at. */
    public void compactSharedLog() {
        LogView view = shared.view();
        long nowMs = cleaner.clock().millis();
        boolean hasWork = view.weight() > 0 || !view.sharedTracks().isEmpty();
        boolean full = view.weight() >= maxWeight || view.isRoundWanted();
        if (view.checkpoint() == 0 || full || (hasWork && nowMs >= roundDueMs)) {
            ChunkTables.State state = StoreException.await(tables.state());
            state.requireMigrated();
            roundDueMs = nowMs + compactAfter.toMillis();
            round(state.format() == StorageFormat.SPREAD_LOG);
        }
    }

    /**
     * Lets writers use {@link StorageFormat#SPREAD_LOG}, if it is time. The checkpoint comes first: a program of 0.4.0
     * that has passed its check of the format fails at that, or has sealed before the first such entry.
     */
    public void spreadLog(BooleanSupplier isTime) {
        StorageFormat format = StoreException.await(tables.state()).format();
        if (format == StorageFormat.SHARED_LOG && isTime.getAsBoolean() && round(true)) {
            tables.advance(StorageFormat.SPREAD_LOG);
        }
    }

    /** Returns whether it has written a checkpoint. */
    private boolean round(boolean spread) {
        Map<Long, Long> heads = StoreException.await(tables.sharedHeads());
        long sealed = heads.values().stream().reduce(log.nextVersion(), (most, head) -> Math.max(most, head + 1));
        tables.seal(sealed);
        LogView view = shared.view();
        if (view.checkpoint() >= sealed) {
            return false; // another process has made a later one
        }
        List<Track> tracks = List.copyOf(view.sharedTracks());
        Map<Place, Versions> needed = new ConcurrentHashMap<>();
        tracks.forEach(track -> view.sharedVersions(track, sealed)
                .forEach((bucket, versions) -> needed.put(new Place(track, bucket), versions)));
        Queue<StoreException> failures = new ConcurrentLinkedQueue<>();
        int threads = Parallel.threadsFor(tracks);
        Parallel.tryEach(tracks, threads, track -> {
            try {
                visit(view, track, sealed, threads)
                        .forEach(now -> needed.computeIfPresent(
                                new Place(track, now.bucket()), (place, versions) -> now.stillNeeded(versions)));
            } catch (StoreException e) {
                failures.add(e);
            }
        });
        if (failures.size() <= MAX_FAILED) {
            checkpoint(sealed, needed, heads.keySet(), spread);
        }
        if (!failures.isEmpty()) {
            throw failures.element();
        }
        return true;
    }

    private void checkpoint(long version, Map<Place, Versions> needed, Set<Long> writers, boolean spread) {
        StoreException.await(
                tables.appendShared(ChunkTables.CHECKPOINTS, version, SharedEntries.ofCheckpoint(needed, spread)));
        long unneeded =
                needed.values().stream().mapToLong(one -> one.from() - 1).min().orElse(version);
        writers.forEach(
                writer -> tables.trimShared(writer, writer == ChunkTables.CHECKPOINTS ? version - 1 : unneeded));
    }

    /** As {@link #visit(Track)}, with one seal for all tracks. Returns the manifests afterwards. */
    private List<Manifest> visit(LogView view, Track track, long sealed, int tracksAtOnce) {
        List<Manifest> manifests = view.manifests(track);
        if (clean(manifests)) {
            manifests = view.manifests(track);
        }
        List<Manifest> due = manifests.stream().filter(Manifest::hasLog).toList();
        int threads = tracksAtOnce > 1 ? 1 : Parallel.threadsFor(due);
        Parallel.tryEach(
                due, threads, one -> compactor.compact(view, one, sealed, threads * tracksAtOnce, Long.MAX_VALUE));
        manifests = due.isEmpty() ? manifests : view.manifests(track);
        merge(manifests);
        return manifests;
    }

    /** Visits new tracks, after a time those with changes or work left, and seldom all others. */
    private void visitOthers() {
        Map<Track, Long> tracks = tables.tracks();
        LogView view = shared.view();
        if (view.checkpoint() > 0) {
            tracks.keySet().removeAll(view.sharedTracks());
        }
        visits.keySet().retainAll(tracks.keySet());
        StoreException.tryEach(tracks.entrySet(), each -> {
            long nowMs = cleaner.clock().millis();
            long nextMs = nowMs + compactAfter.toMillis();
            long version = each.getValue();
            Visit last = visits.get(each.getKey());
            if (last == null || last.dueMs <= nowMs) {
                visits.put(each.getKey(), new Visit(version, visit(each.getKey()) ? nowMs + REST.toMillis() : nextMs));
            } else if (last.version != version) {
                visits.put(each.getKey(), new Visit(version, Math.min(last.dueMs, nextMs)));
            }
        });
    }

    /** Returns a new search for lost blocks. */
    public BlockCheck blockCheck() {
        return new BlockCheck(tables, cleaner.clock());
    }

    /** The number of buckets with work left. */
    public long unsettled() {
        LogView view = shared.view();
        return view.tracks(false).stream()
                .flatMap(track -> view.manifests(track).stream())
                .filter(manifest -> !isSettled(manifest) || (manifest.shared() != null && view.checkpoint() > 0))
                .count();
    }

    /** Returns true if there was nothing to do. Cleans first, which drops segments that cannot be read. */
    private boolean visit(Track track) {
        List<Manifest> manifests = tables.manifests(track);
        if (manifests.stream().allMatch(Upkeep::isSettled)) {
            return true;
        }
        clean(manifests);
        compactor.compact(track, Long.MAX_VALUE);
        merge(shared.view().manifests(track));
        return false;
    }

    /** Returns whether a manifest may have changed. */
    private boolean clean(List<Manifest> manifests) {
        List<Manifest> open =
                manifests.stream().filter(one -> !Cleaner.isClean(one)).toList();
        open.forEach(cleaner::clean);
        return !open.isEmpty();
    }

    private void merge(List<Manifest> manifests) {
        long idleMs = cleaner.clock().millis() - compactAfter.toMillis();
        StoreException.tryEach(
                manifests,
                manifest -> compactor.merge(
                        manifest, manifest.segments().stream().allMatch(one -> one.sinceMs() <= idleMs)));
    }

    private static boolean isSettled(Manifest manifest) {
        return !manifest.hasLog()
                && Cleaner.isClean(manifest)
                && Compactor.toMerge(manifest, true).isEmpty();
    }
}
