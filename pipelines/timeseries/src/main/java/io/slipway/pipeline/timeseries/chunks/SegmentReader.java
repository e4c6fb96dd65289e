package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.StoreException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads segments. These never change, so it keeps the indexes, summaries and small pages that were used last.
 * Thread-safe. */
final class SegmentReader {
    private static final int ENTRY_BYTES = 200;

    /** A query of many metrics has a segment of this weight for each, whose read costs far more than its points. */
    private static final long SMALL_WEIGHT = 1024 * 1024;

    private record Key(UUID segment, int block, int part) {}

    private record Cached(Object content, int bytes) {}

    private final ChunkTables tables;
    private final long maxBytes;
    private final Map<Key, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** @param maxBytes the memory for what it keeps */
    SegmentReader(ChunkTables tables, long maxBytes) {
        this.tables = tables;
        this.maxBytes = maxBytes;
    }

    /** The chunks that {@code filter} accepts, whole. */
    Cursor open(Manifest manifest, Segment segment, SeriesFilter filter, int pagesAtOnce) {
        return new Cursor(new Cursor.Chunks() {
            private int nextBlock;
            private @Nullable BlockReader reader;

            @Override
            public @Nullable Chunk next() {
                Chunk chunk = reader == null ? null : reader.next();
                while (chunk == null && nextBlock < segment.content().blocks()) {
                    var block = new Block(manifest, segment, nextBlock++);
                    reader = new BlockReader(block.index(), block, filter, pagesAtOnce);
                    chunk = reader.next();
                }
                reader = chunk == null ? null : reader;
                return chunk;
            }
        });
    }

    private synchronized @Nullable Object find(Key key) {
        Cached cached = cache.get(key);
        return cached == null ? null : cached.content;
    }

    private synchronized void keep(Key key, Object content, int size) {
        if (cache.putIfAbsent(key, new Cached(content, size + ENTRY_BYTES)) == null) {
            bytes += size + ENTRY_BYTES;
        }
        for (Iterator<Cached> oldest = cache.values().iterator(); bytes > maxBytes; oldest.remove()) {
            bytes -= oldest.next().bytes;
        }
    }

    private final class Block implements BlockReader.Parts {
        private final Manifest manifest;
        private final UUID segment;
        private final int number;
        private final boolean small;

        Block(Manifest manifest, Segment segment, int number) {
            this.manifest = manifest;
            this.segment = segment.id();
            small = segment.content().weight() <= SMALL_WEIGHT;
            this.number = number;
        }

        BlockIndex index() {
            var key = new Key(segment, number, BlockIndex.INDEX);
            if (find(key) instanceof BlockIndex cached) {
                return cached;
            }
            // Each bucket repeats the series of the others.
            var index = new BlockIndex(fetch(List.of(BlockIndex.INDEX)).get(0), String::intern);
            keep(key, index, index.memoryBytes());
            return index;
        }

        @Override
        public byte[] summaries() {
            var key = new Key(segment, number, BlockIndex.SUMMARIES);
            if (find(key) instanceof byte[] cached) {
                return cached;
            }
            byte[] summaries =
                    new ByteReader(fetch(List.of(BlockIndex.SUMMARIES)).get(0)).compressed();
            keep(key, summaries, summaries.length);
            return summaries;
        }

        @Override
        public List<byte[]> read(List<Integer> numbers) {
            List<byte[]> pages = new ArrayList<>();
            while (pages.size() < numbers.size()
                    && find(new Key(segment, number, numbers.get(pages.size()))) instanceof byte[] page) {
                pages.add(page);
            }
            if (pages.size() < numbers.size()) {
                pages = fetch(numbers);
                for (int i = 0; small && i < pages.size(); i++) {
                    keep(new Key(segment, number, numbers.get(i)), pages.get(i), pages.get(i).length);
                }
            }
            return pages;
        }

        private List<byte[]> fetch(List<Integer> numbers) {
            List<byte[]> parts = tables.readBlock(segment, number, numbers);
            if (parts.size() < numbers.size()) {
                throw StoreException.retry(
                        "a block with points of metric " + manifest.track().metric() + " in the 28 days from "
                                + Instant.ofEpochMilli(manifest.bucket().startMs())
                                + " is missing. Try again in some minutes; if it stays so,"
                                + " repair or restore Cassandra, or delete all points of these days");
            }
            return parts;
        }
    }
}
