package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The logs and manifests of all tracks, with what a process has read of the shared log since one checkpoint. Points
 * after the checkpoint are in memory. Earlier ones are in segments; if a manifest lacks these, as after a restore, they
 * are read from the table. Thread-safe, but only {@link SharedReader} adds entries.
 */
public final class LogView {
    /**
     * What the shared log has for a track and bucket.
     *
     * @param earlier the versions up to the checkpoint; null for none
     */
    private record Shared(@Nullable Versions earlier, Tail tail) {
        @Nullable
        Versions versions(long limit) {
            return Versions.span(earlier, tail.versions(limit));
        }
    }

    private final ChunkTables tables;
    private final long checkpoint;
    private final Map<Track, NavigableMap<Bucket, Shared>> shared = new ConcurrentHashMap<>();
    private final SeriesIds ids = new SeriesIds();
    private final ManifestCache cache;
    private final AtomicLong weight = new AtomicLong();
    private volatile boolean roundWanted;

    /** @param checkpoint its version, or 0 before the first */
    public LogView(ChunkTables tables, long checkpoint, Map<Place, Versions> earlier) {
        this.tables = tables;
        this.checkpoint = checkpoint;
        cache = new ManifestCache(tables);
        earlier.forEach(
                (place, versions) -> bucketsOf(place.track()).put(place.bucket(), new Shared(versions, new Tail(ids))));
    }

    private NavigableMap<Bucket, Shared> bucketsOf(Track track) {
        return shared.computeIfAbsent(track, key -> new ConcurrentSkipListMap<>());
    }

    void add(long version, byte[] entry) {
        long[] added = {SharedEntries.POINT_WEIGHT};
        SharedEntries.read(entry, new SharedEntries.Reader() {
            private @Nullable Place place;
            private @Nullable Tail tail;

            @Override
            public int series(byte[] bytes, int from, int to) {
                return ids.idOf(bytes, from, to);
            }

            @Override
            public void point(Track track, int series, long atMs, boolean whole, long bits) {
                if (tail == null || place == null || !place.contains(track, atMs)) {
                    place = new Place(track, Bucket.of(atMs));
                    tail = tailOf(place);
                }
                added[0] += tail.add(version, series, atMs, whole, bits);
            }

            @Override
            public void notice(Track track, boolean lasting) {
                if (track.equals(SharedEntries.ROUND)) {
                    roundWanted = true;
                } else {
                    cache.changed(track, lasting);
                }
            }
        });
        weight.addAndGet(added[0]);
    }

    private Tail tailOf(Place place) {
        return bucketsOf(place.track())
                .computeIfAbsent(place.bucket(), bucket -> {
                    weight.addAndGet(SharedEntries.PLACE_WEIGHT);
                    return new Shared(null, new Tail(ids));
                })
                .tail();
    }

    public long checkpoint() {
        return checkpoint;
    }

    /** The approximate memory for the points after the checkpoint; above 0 if the log has any entry there. */
    public long weight() {
        return weight.get() + ids.weight();
    }

    /** Whether a writer has little room left. */
    public boolean isRoundWanted() {
        return roundWanted;
    }

    /** The tracks that have points in the shared log. */
    public Set<Track> sharedTracks() {
        return shared.keySet();
    }

    /** The first and last version of the points that a track has in the shared log up to a limit, by bucket. */
    public Map<Bucket, Versions> sharedVersions(Track track, long limit) {
        Map<Bucket, Versions> found = new TreeMap<>();
        shared.getOrDefault(track, Collections.emptyNavigableMap()).forEach((bucket, one) -> {
            Versions versions = one.versions(limit);
            if (versions != null) {
                found.put(bucket, versions);
            }
        });
        return found;
    }

    /** @param cached whether results that earlier queries have read will do */
    public Set<Track> tracks(boolean cached) {
        Set<Track> all = new HashSet<>(
                hasNotices(cached) ? cache.tracks() : tables.tracks().keySet());
        all.addAll(shared.keySet());
        return all;
    }

    /** Only a keyspace whose writers leave notices gets checkpoints. */
    private boolean hasNotices(boolean wanted) {
        return wanted && checkpoint > 0;
    }

    /** As {@link ChunkTables#manifests}, with the shared log. */
    public List<Manifest> manifests(Track track, Bucket first, Bucket last, boolean cached) {
        List<Manifest> stored =
                hasNotices(cached) ? cache.manifests(track, first, last) : tables.manifests(track, first, last);
        NavigableMap<Bucket, Shared> buckets = shared.get(track);
        if (buckets == null) {
            return stored;
        }
        Map<Bucket, Manifest> all = new TreeMap<>();
        stored.forEach(one -> all.put(one.bucket(), one));
        buckets.subMap(first, true, last, true).forEach((bucket, one) -> {
            Manifest own = all.getOrDefault(bucket, new Manifest(track, bucket, null, List.of()));
            all.put(bucket, new Manifest(track, bucket, own.written(), one.versions(Long.MAX_VALUE), own.segments()));
        });
        return List.copyOf(all.values());
    }

    /** Those of all buckets, read now. */
    public List<Manifest> manifests(Track track) {
        return manifests(track, Bucket.of(Selection.ALL.startMs()), Bucket.of(Selection.ALL.endMs()), false);
    }

    /** That of a bucket, read now; also if it is empty. */
    public Manifest manifest(Track track, Bucket bucket) {
        List<Manifest> found = manifests(track, bucket, bucket, false);
        return found.isEmpty() ? new Manifest(track, bucket, null, List.of()) : found.get(0);
    }

    private @Nullable Shared sharedOf(Manifest manifest) {
        return shared.getOrDefault(manifest.track(), Collections.emptyNavigableMap())
                .get(manifest.bucket());
    }

    /** The points with some versions, if memory has all changes with these; otherwise null. */
    public Tail.@Nullable Replay inMemory(Manifest manifest, Versions versions, SeriesFilter filter) {
        Shared one = sharedOf(manifest);
        return one == null || manifest.wrote(versions) || (one.earlier != null && one.earlier.overlaps(versions))
                ? null
                : one.tail.replay(versions, filter);
    }

    /** Replays both logs of a bucket, or stops early at the end of a version if they weigh more than a limit. */
    public Changes read(Manifest manifest, Versions wanted, SeriesFilter filter, long maxWeight) {
        Shared one = sharedOf(manifest);
        Versions earlier = one == null ? null : one.earlier;
        boolean inTable = earlier != null && earlier.overlaps(wanted);
        Versions versions = wanted;
        List<Tail.Replay> replays = new ArrayList<>();
        if (earlier != null && inTable) {
            var part = new Versions(Math.max(wanted.from(), earlier.from()), Math.min(wanted.to(), earlier.to()));
            var tail = new Tail(new SeriesIds());
            while (!readEarlier(manifest, part, tail, maxWeight)) {
                part = new Versions(part.from(), part.from() + (part.to() - part.from()) / 2);
                versions = new Versions(wanted.from(), part.to());
                tail = new Tail(new SeriesIds());
            }
            replays.add(tail.replay(part, filter));
        }
        if (one != null) {
            replays.add(one.tail.replay(versions, filter));
        }
        var changes = new Changes(versions, replays, inTable || manifest.wrote(versions));
        if (manifest.wrote(versions)) {
            tables.readLog(
                    manifest.track(),
                    manifest.bucket(),
                    versions,
                    (version, entry) -> changes.apply(version, entry, filter, maxWeight));
        }
        return changes.finish();
    }

    /** Returns false if the points weigh more than a limit, and have several versions. */
    private boolean readEarlier(Manifest manifest, Versions versions, Tail tail, long maxWeight) {
        long[] left = {versions.from() == versions.to() ? Long.MAX_VALUE : maxWeight};
        var place = new Place(manifest.track(), manifest.bucket());
        ChunkTables.LogReader reader = (version, entry) -> {
            SharedEntries.read(entry, new SharedEntries.Reader() {
                @Override
                public int series(byte[] bytes, int from, int to) {
                    return tail.idOf(bytes, from, to);
                }

                @Override
                public void point(Track track, int series, long atMs, boolean whole, long bits) {
                    if (place.contains(track, atMs)) {
                        left[0] -= tail.add(version, series, atMs, whole, bits);
                    }
                }

                @Override
                public void notice(Track track, boolean lasting) {}
            });
            return left[0] >= 0;
        };
        StoreException.await(tables.sharedHeads()).keySet().stream()
                .filter(writer -> writer != ChunkTables.CHECKPOINTS)
                .forEach(writer -> tables.readShared(writer, versions, reader));
        return left[0] >= 0;
    }
}
