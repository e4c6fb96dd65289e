package io.slipway.pipeline.timeseries.storage.compaction;

import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.wal.SharedWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes the parts of the log and the segments that others have replaced, and what interrupted compactions have left.
 * It can stop anywhere. Thread-safe.
 *
 * @param keep how long replaced data stays. Queries may still read it; and a backup copies nodes and tables at
 *     different times, so that it can have a segment without its blocks. Such a segment is dropped here and made again
 */
public record Cleaner(ChunkTables tables, SharedWriter shared, InstantSource clock, Duration keep) {
    /** After this time, a segment that is not ready counts as abandoned. */
    private static final Duration WRITING_TIME = Duration.ofDays(1);

    /** Whether nothing is left to remove, now or later. */
    static boolean isClean(Manifest manifest) {
        return manifest.segments().stream()
                .allMatch(one -> one.state() == Segment.State.SETTLED
                        && manifest.segments().stream().noneMatch(other -> other.replaces(one)));
    }

    public void clean(Manifest manifest) {
        List<Segment> widestFirst = new ArrayList<>(manifest.segments());
        widestFirst.sort(Segment.REPLACING_FIRST);
        List<Segment> settled = new ArrayList<>();
        for (Segment segment : widestFirst) {
            long ageMs = clock.millis() - segment.sinceMs();
            boolean useless = switch (segment.state()) {
                case WRITING -> ageMs >= WRITING_TIME.toMillis();
                case READY ->
                    isReplaced(segment, settled)
                            || ((ageMs >= keep.toMillis() || isRead(segment, manifest)) && lacksBlocks(segment));
                case SETTLING, SETTLED -> isReplaced(segment, settled);
                case DISCARDED -> true;
            };
            if (useless) {
                discard(manifest, segment, isReplaced(segment, settled));
            } else if (segment.isFinal() || (segment.isReadable() && ageMs >= keep.toMillis())) {
                settle(manifest, segment);
                settled.add(segment);
            }
        }
    }

    private static boolean isReplaced(Segment segment, List<Segment> settled) {
        return settled.stream().anyMatch(other -> other.replaces(segment));
    }

    private static boolean isRead(Segment segment, Manifest manifest) {
        return manifest.layers().stream().anyMatch(layer -> segment.equals(layer.segment()));
    }

    private boolean lacksBlocks(Segment segment) {
        return storedBlocks(segment, segment.content().blocks())
                < segment.content().blocks();
    }

    private void settle(Manifest manifest, Segment segment) {
        if (segment.state() != Segment.State.SETTLED) {
            tables.save(manifest.track(), manifest.bucket(), segment.in(Segment.State.SETTLING));
            if (manifest.wrote(segment.versions())) {
                tables.trimLog(manifest.track(), manifest.bucket(), segment.versions());
            }
            tables.save(manifest.track(), manifest.bucket(), segment.in(Segment.State.SETTLED));
        }
    }

    private void discard(Manifest manifest, Segment segment, boolean replaced) {
        if (!replaced
                && !tables.manifest(manifest.track(), manifest.bucket())
                        .segments()
                        .contains(segment)) {
            return; // another process has moved it on
        }
        tables.save(manifest.track(), manifest.bucket(), segment.in(Segment.State.DISCARDED));
        shared.announce(manifest.track());
        int blocks =
                segment.content().blocks() > 0 ? segment.content().blocks() : storedBlocks(segment, Integer.MAX_VALUE);
        // Backwards, so that the rest can be counted after an interruption.
        for (int block = blocks - 1; block >= 0; block--) {
            tables.deleteBlock(segment.id(), block);
        }
        tables.forget(manifest.track(), manifest.bucket(), segment.id());
    }

    private int storedBlocks(Segment segment, int atMost) {
        int blocks = 0;
        while (blocks < atMost
                && !tables.readBlock(segment.id(), blocks, List.of(BlockIndex.INDEX))
                        .isEmpty()) {
            blocks++;
        }
        return blocks;
    }
}
