package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;

/** The tables of chunks in memory. Thread-safe. */
public class MemoryTables implements ChunkTables {
    private record Place(Track track, Bucket bucket) {}

    private record Block(UUID segment, int number) {}

    private static final class Content {
        private final TreeMap<Long, List<byte[]>> log = new TreeMap<>();
        private final Map<UUID, Segment> segments = new TreeMap<>();
        private final LongSummaryStatistics written = new LongSummaryStatistics();
    }

    private final Map<Place, Content> places = new LinkedHashMap<>();
    private final Map<Block, List<byte[]>> blocks = new HashMap<>();
    private final Set<UUID> forgotten = new HashSet<>();
    private final Map<Long, TreeMap<Long, byte[]>> shared = new TreeMap<>();
    private State state;
    private long pagesRead;

    public MemoryTables(StorageFormat format) {
        state = new State(format, 0);
    }

    private Content content(Track track, Bucket bucket) {
        return places.computeIfAbsent(new Place(track, bucket), place -> new Content());
    }

    public synchronized int blockCount() {
        return blocks.size();
    }

    public synchronized long blockBytes() {
        return blocks.values().stream()
                .flatMap(List::stream)
                .mapToLong(part -> part.length)
                .sum();
    }

    public synchronized int sharedEntries() {
        return shared.values().stream().mapToInt(Map::size).sum();
    }

    /** How many parts with points were read. */
    public synchronized long pagesRead() {
        return pagesRead;
    }

    @Override
    public synchronized CompletableFuture<State> state() {
        return CompletableFuture.completedFuture(state);
    }

    @Override
    public synchronized void seal(long version) {
        state = new State(state.format(), Math.max(version, state.sealed()));
    }

    @Override
    public synchronized void advance(StorageFormat format) {
        state = new State(Collections.max(List.of(format, state.format())), state.sealed());
    }

    @Override
    public synchronized CompletableFuture<Void> append(Track track, Bucket bucket, long version, byte[] entry) {
        Content content = content(track, bucket);
        content.log.computeIfAbsent(version, key -> new ArrayList<>()).add(entry);
        content.written.accept(version);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized void readLog(Track track, Bucket bucket, Versions versions, LogReader reader) {
        for (var entries : content(track, bucket)
                .log
                .subMap(versions.from(), versions.to() + 1)
                .entrySet()) {
            if (!entries.getValue().stream().allMatch(entry -> reader.accept(entries.getKey(), entry))) {
                return;
            }
        }
    }

    @Override
    public synchronized void trimLog(Track track, Bucket bucket, Versions versions) {
        content(track, bucket).log.subMap(versions.from(), versions.to() + 1).clear();
    }

    @Override
    public synchronized CompletableFuture<Void> appendShared(long writer, long version, byte[] entry) {
        shared.computeIfAbsent(writer, key -> new TreeMap<>()).put(version, entry);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized CompletableFuture<Map<Long, Long>> sharedHeads() {
        Map<Long, Long> heads = new TreeMap<>();
        shared.forEach((writer, entries) -> heads.put(writer, entries.lastKey()));
        return CompletableFuture.completedFuture(heads);
    }

    @Override
    public synchronized void readShared(long writer, Versions versions, LogReader reader) {
        for (var entry : shared.getOrDefault(writer, new TreeMap<>())
                .subMap(versions.from(), true, versions.to(), true)
                .entrySet()) {
            if (!reader.accept(entry.getKey(), entry.getValue())) {
                return;
            }
        }
    }

    @Override
    public synchronized void trimShared(long writer, long version) {
        shared.getOrDefault(writer, new TreeMap<>()).headMap(version, true).clear();
        shared.values().removeIf(Map::isEmpty);
    }

    @Override
    public synchronized Map<Track, Long> tracks() {
        Map<Track, Long> tracks = new LinkedHashMap<>();
        places.forEach((place, content) -> tracks.merge(place.track, Math.max(0, content.written.getMax()), Math::max));
        return tracks;
    }

    @Override
    public synchronized List<Manifest> manifests(Track track, Bucket first, Bucket last) {
        List<Manifest> found = new ArrayList<>();
        places.forEach((place, content) -> {
            if (place.track.equals(track) && place.bucket.compareTo(first) >= 0 && place.bucket.compareTo(last) <= 0) {
                var written = new Versions(content.written.getMin(), content.written.getMax());
                found.add(new Manifest(
                        track,
                        place.bucket,
                        content.written.getCount() == 0 ? null : written,
                        List.copyOf(content.segments.values())));
            }
        });
        found.sort(Comparator.comparing(Manifest::bucket));
        return found;
    }

    @Override
    public synchronized void save(Track track, Bucket bucket, Segment segment) {
        if (!forgotten.contains(segment.id())) {
            content(track, bucket)
                    .segments
                    .merge(segment.id(), segment, BinaryOperator.maxBy(Comparator.comparing(Segment::state)));
        }
    }

    @Override
    public synchronized void forget(Track track, Bucket bucket, UUID segment) {
        forgotten.add(segment);
        content(track, bucket).segments.remove(segment);
    }

    @Override
    public synchronized void writeBlock(UUID segment, int block, List<byte[]> parts) {
        blocks.put(new Block(segment, block), List.copyOf(parts));
    }

    @Override
    public synchronized List<byte[]> readBlock(UUID segment, int block, List<Integer> parts) {
        pagesRead += parts.stream().filter(part -> part > 1).count();
        List<byte[]> all = blocks.get(new Block(segment, block));
        return all == null ? List.of() : parts.stream().map(all::get).toList();
    }

    @Override
    public synchronized void deleteBlock(UUID segment, int block) {
        blocks.remove(new Block(segment, block));
    }
}
