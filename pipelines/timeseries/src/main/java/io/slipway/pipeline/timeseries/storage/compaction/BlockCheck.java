package io.slipway.pipeline.timeseries.storage.compaction;

import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Looks for blocks that Cassandra has lost, a few at a time. Only segments whose log is gone count, because the others
 * are made again. Not thread-safe.
 */
public final class BlockCheck {
    private static final int READS_AT_ONCE = 200;
    private static final Duration REST = Duration.ofMinutes(10);

    private final ChunkTables tables;
    private final InstantSource clock;
    private final Deque<Track> tracks = new ArrayDeque<>();
    private final Deque<Manifest> manifests = new ArrayDeque<>();
    private final Set<Place> damaged = new LinkedHashSet<>();
    private Instant nextPass = Instant.MIN;

    BlockCheck(ChunkTables tables, InstantSource clock) {
        this.tables = tables;
        this.clock = clock;
    }

    /** Checks further blocks, and one place that was damaged. Returns the problem with its remedy, if there is any. */
    public Optional<String> run() {
        if (tracks.isEmpty() && manifests.isEmpty() && !clock.instant().isBefore(nextPass)) {
            tracks.addAll(tables.tracks().keySet());
            nextPass = clock.instant().plus(REST);
        }
        for (int reads = 0; reads < READS_AT_ONCE && !(tracks.isEmpty() && manifests.isEmpty()); ) {
            if (manifests.isEmpty()) {
                manifests.addAll(tables.manifests(tracks.remove()));
                reads++;
            } else {
                Manifest manifest = manifests.remove();
                reads += settled(manifest).stream()
                        .mapToInt(one -> one.content().blocks())
                        .sum();
                if (isDamaged(manifest)) {
                    damaged.add(new Place(manifest.track(), manifest.bucket()));
                }
            }
        }
        while (!damaged.isEmpty()) {
            Place first = damaged.iterator().next();
            if (isDamaged(tables.manifest(first.track(), first.bucket()))) {
                return Optional.of(describe(first));
            }
            damaged.remove(first);
        }
        return Optional.empty();
    }

    /** A segment leaves its manifest before its blocks are deleted, so that is read again after a miss. */
    private boolean isDamaged(Manifest manifest) {
        return settled(manifest).stream()
                .filter(segment -> IntStream.range(0, segment.content().blocks())
                        .anyMatch(block -> tables.readBlock(segment.id(), block, List.of(BlockIndex.INDEX))
                                .isEmpty()))
                .anyMatch(segment -> settled(tables.manifest(manifest.track(), manifest.bucket())).stream()
                        .anyMatch(now -> now.id().equals(segment.id())));
    }

    private static List<Segment> settled(Manifest manifest) {
        return manifest.layers().stream()
                .map(Manifest.Layer::segment)
                .filter(Objects::nonNull)
                .filter(Segment::isFinal)
                .toList();
    }

    private String describe(Place place) {
        return "Cassandra has lost points of metric " + place.track().metric() + " in the 28 days from "
                + Instant.ofEpochMilli(place.bucket().startMs())
                + (damaged.size() > 1 ? ", and in " + (damaged.size() - 1) + " more such places" : "")
                + ". Repair or restore Cassandra, or delete all points of these days";
    }
}
