package io.slipway.pipeline.timeseries.storage.wal;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Appends to the shared log. One entry is on its way at a time, and the writes that come meanwhile share the next: so
 * none waits for a timer, and entries get larger as requests get more.
 *
 * <p>Readers hold the entries after the checkpoint in memory. If no checkpoint comes, this process stops at its part of
 * a limit, and tracks use their own logs, which their writers compact. Thread-safe.
 */
public final class SharedWriter {
    private static final int ENTRY_BYTES = 512 * 1024;

    /** How often a process looks for a new checkpoint while it writes the weight of the limit. */
    private static final int LOOKS = 64;

    private static final int COUNTED_BITS = 24;

    private record Waiting(byte[] part, CompletableFuture<Void> stored) {}

    /** The weight that this process had written when it had reached a version. */
    private record Mark(long version, long weight) {}

    private final ChunkTables tables;
    private final LogWriter log;
    private final OwnEntries own;
    private final long number;
    private final long maxWeight;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Deque<Mark> marks = new ArrayDeque<>();

    /** For each track, a version below that of its last lasting notice. */
    private final Map<Track, Long> announced = new HashMap<>();

    /** A bit for each series and each tail since the checkpoint. Few share one, so the weight is a little too low. */
    private final BitSet counted = new BitSet();

    private volatile boolean spread;
    private boolean appending;
    private boolean hasAsked;
    private long checkpoint;
    private long written;
    private long lookedAt;
    private long compacted;
    private long writers = 1;

    /** @param maxWeight the limit for all processes together */
    public SharedWriter(ChunkTables tables, LogWriter log, OwnEntries own, long random, long maxWeight) {
        this.tables = tables;
        this.own = own;
        this.log = log;
        number = 1 + Math.floorMod(random, ChunkTables.OWN_PARTITION);
        this.maxWeight = maxWeight;
    }

    /** Whether points may be appended now. */
    public synchronized boolean hasRoom() {
        return (written - compacted) * writers < maxWeight;
    }

    /** Tells the caches of all processes of a change of a track that has been made. */
    public void announce(Track track) {
        StoreException.await(append(Map.of(track, new Samples()), false));
    }

    /**
     * Whether a write to a track's own log needs {@link #announceWrites}. An earlier notice will do while it is above
     * the seal, and so after every checkpoint.
     *
     * @param state was read after that write
     */
    public synchronized boolean needsNotice(Track track, ChunkTables.State state) {
        return announced.getOrDefault(track, 0L) <= state.sealed();
    }

    /** Keeps all processes from caching some tracks until the next checkpoint. */
    public CompletableFuture<Void> announceWrites(Set<Track> tracks) {
        long before = log.lastVersion();
        Map<Track, Samples> notices = new LinkedHashMap<>();
        tracks.forEach(track -> notices.put(track, new Samples()));
        return append(notices, true).thenRun(() -> remember(tracks, before));
    }

    private synchronized void remember(Set<Track> tracks, long version) {
        tracks.forEach(track -> announced.put(track, version));
    }

    /** @param points such as {@link SharedEntries#takes} accepts */
    public CompletableFuture<Void> append(Map<Track, Samples> points) {
        return append(points, false);
    }

    private CompletableFuture<Void> append(Map<Track, Samples> sections, boolean lasting) {
        if (sections.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<byte[]> packed = new ArrayList<>(SharedEntries.parts(sections, lasting));
        if (asksForRound()) {
            packed.addAll(SharedEntries.parts(Map.of(SharedEntries.ROUND, new Samples()), false));
        }
        List<Waiting> parts = packed.stream()
                .map(part -> new Waiting(part, new CompletableFuture<>()))
                .toList();
        boolean first;
        synchronized (this) {
            waiting.addAll(parts);
            sections.forEach((track, points) -> written += weight(track, points));
            first = !appending;
            appending = true;
        }
        if (first) {
            appendWaiting();
        }
        return CompletableFuture.allOf(parts.stream().map(Waiting::stored).toArray(CompletableFuture[]::new));
    }

    /** Its part of the limit can be used up long before the log is full, if the other processes write less. */
    private synchronized boolean asksForRound() {
        boolean asks = !hasAsked && (written - compacted) * writers >= maxWeight * 4 / 5;
        hasAsked |= asks;
        return asks;
    }

    /** What readers need for them: the points, their runs, and once for each checkpoint their series and tails. */
    private long weight(Track track, Samples points) {
        long weight = (long) SharedEntries.POINT_WEIGHT * points.size();
        for (int i = 0; i < points.size(); i++) {
            SeriesKey series = points.series(i);
            weight += isNew(series.hashCode()) ? SharedEntries.weightOfSeries(series.text().length) : 0;
            if (i == 0 || points.time(i) != points.time(i - 1)) {
                int place = 31 * track.hashCode() + Long.hashCode(Math.floorDiv(points.time(i), Bucket.LENGTH_MS));
                weight += SharedEntries.RUN_WEIGHT + (isNew(place) ? SharedEntries.PLACE_WEIGHT : 0);
            }
        }
        return weight;
    }

    private boolean isNew(int hash) {
        int bit = (hash * 0x9E3779B9) >>> (Integer.SIZE - COUNTED_BITS);
        boolean known = counted.get(bit);
        counted.set(bit);
        return !known;
    }

    private void appendWaiting() {
        List<Waiting> group = takeGroup();
        if (group.isEmpty()) {
            return;
        }
        byte[] entry = SharedEntries.ofParts(group.stream().map(Waiting::part).toList());
        CompletableFuture<?> unused = CompletableFuture.completedFuture(entry)
                .thenCompose(bytes -> log.append("the shared log", version -> store(version, bytes)))
                .thenAccept(state -> spread = state.format() == StorageFormat.SPREAD_LOG)
                .thenCompose(stored -> look())
                .whenComplete((done, error) -> {
                    appendWaiting();
                    group.forEach(one -> finish(one.stored, error));
                });
    }

    private CompletableFuture<Void> store(long version, byte[] entry) {
        long writer = spread ? number + ChunkTables.OWN_PARTITION : number;
        return CompletableFuture.completedFuture(entry)
                .thenCompose(bytes -> tables.appendShared(writer, version, bytes))
                .whenComplete((stored, error) -> {
                    if (error == null) {
                        own.add(writer, version, entry);
                    } else {
                        own.forget(version);
                    }
                });
    }

    private static void finish(CompletableFuture<Void> stored, @Nullable Throwable error) {
        if (error == null) {
            stored.complete(null);
        } else {
            stored.completeExceptionally(error);
        }
    }

    private synchronized List<Waiting> takeGroup() {
        List<Waiting> group = new ArrayList<>();
        for (int bytes = 0; bytes < ENTRY_BYTES && !waiting.isEmpty(); ) {
            bytes += waiting.element().part.length;
            group.add(waiting.remove());
        }
        appending = !group.isEmpty();
        return group;
    }

    private CompletableFuture<Void> look() {
        return mark() ? tables.sharedHeads().thenAccept(this::learn) : CompletableFuture.completedFuture(null);
    }

    /** Returns whether it is time to look for a checkpoint. */
    private synchronized boolean mark() {
        if (written == lookedAt || (written - lookedAt < maxWeight / LOOKS && hasRoom())) {
            return !hasRoom();
        }
        lookedAt = written;
        marks.add(new Mark(log.lastVersion(), written));
        return true;
    }

    private synchronized void learn(Map<Long, Long> heads) {
        long last = heads.getOrDefault(ChunkTables.CHECKPOINTS, 0L);
        if (last != checkpoint) {
            checkpoint = last;
            counted.clear();
            hasAsked = false;
            own.forget(last);
        }
        while (!marks.isEmpty() && marks.element().version <= checkpoint) {
            compacted = marks.remove().weight;
        }
        writers = Math.max(
                1,
                heads.entrySet().stream()
                        .filter(head -> head.getValue() > checkpoint)
                        .map(head -> head.getKey() % ChunkTables.OWN_PARTITION)
                        .distinct()
                        .count());
    }
}
