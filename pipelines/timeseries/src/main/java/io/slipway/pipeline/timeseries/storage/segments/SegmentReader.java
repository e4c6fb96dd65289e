package io.slipway.pipeline.timeseries.storage.segments;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import io.slipway.pipeline.timeseries.storage.blocks.BlockReader;
import io.slipway.pipeline.timeseries.storage.blocks.BlockWriter;
import io.slipway.pipeline.timeseries.storage.blocks.ByteReader;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.index.TagIndex;
import io.slipway.pipeline.timeseries.storage.segments.BlockCache.PartKey;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.buffer.ImmutableRoaringBitmap;

/**
 * Reads segments. These never change, so it keeps parts of their blocks, and a {@link TagIndex} for each group of
 * blocks that a query has searched. Thread-safe.
 */
public final class SegmentReader {
    /** A query of many metrics has a segment of this weight for each, whose read costs far more than its points. */
    private static final long SMALL_WEIGHT = 1024 * 1024;

    /** The pages of a block are kept if a query wants less than one in so many of its chunks, for the next such. */
    private static final int FEW_CHUNKS = 8;

    private static final int GROUP_BLOCKS = TagIndex.MAX_SERIES / BlockWriter.BLOCK_CHUNKS;
    private static final int TAG_INDEX = -1;
    private static final int UNPACKED_INDEX = -2;

    /**
     * The index of a group of blocks, whose chunks are numbered in their order.
     *
     * @param starts the number of the first chunk of each block, and the number after the last
     */
    private record Group(TagIndex index, List<Integer> starts) {}

    private final ChunkTables tables;
    private final BlockCache cache;

    /** @param maxBytes the memory for what it keeps */
    public SegmentReader(ChunkTables tables, long maxBytes) {
        this.tables = tables;
        cache = new BlockCache(maxBytes);
    }

    /** The chunks that {@code filter} accepts, whole. */
    public Cursor open(Manifest manifest, Segment segment, SeriesFilter filter, int pagesAtOnce) {
        return new Cursor(new Search(manifest, segment, filter, pagesAtOnce));
    }

    /** Adds the names or values of the tags of the series that match. */
    public void list(Manifest manifest, Segment segment, TagFilter filter, Listed listed) {
        for (int first = 0; first < segment.content().blocks(); first += GROUP_BLOCKS) {
            TagIndex index = group(manifest, segment, first).index;
            index.list(index.select(filter), listed);
        }
    }

    /** Keeps a block that this process has written, because queries will soon ask for it. */
    public void keep(UUID segment, int block, List<byte[]> parts) {
        for (int part = 0; part < parts.size(); part++) {
            if (part != BlockIndex.SUMMARIES) { // these are kept unpacked
                cache.keep(new PartKey(segment, block, part), parts.get(part), parts.get(part).length);
            }
        }
    }

    private Group group(Manifest manifest, Segment segment, int firstBlock) {
        var key = new PartKey(segment.id(), firstBlock, TAG_INDEX);
        if (cache.find(key) instanceof Group cached) {
            return cached;
        }
        List<String> series = new ArrayList<>();
        List<Integer> starts = new ArrayList<>(List.of(0));
        int end = Math.min(segment.content().blocks(), firstBlock + GROUP_BLOCKS);
        for (int number = firstBlock; number < end; number++) {
            // Not kept, because a query that needs the index of every group needs few blocks.
            byte[] part = new Block(manifest, segment, number, false)
                    .read(List.of(BlockIndex.INDEX))
                    .get(0);
            var index = new BlockIndex(part);
            index.entries(index.positions(), UnaryOperator.identity()).forEach(entry -> series.add(entry.series()));
            starts.add(series.size());
        }
        var group = new Group(new TagIndex(0, series), starts);
        cache.keep(key, group, group.index.memoryBytes());
        return group;
    }

    /** Goes through the blocks of a segment, and leaves out those in which the index finds no series. */
    private final class Search implements Cursor.Chunks {
        private final Manifest manifest;
        private final Segment segment;
        private final SeriesFilter filter;
        private final int pagesAtOnce;
        private int nextBlock;
        private List<Integer> starts = List.of();
        private @Nullable ImmutableRoaringBitmap selected;
        private @Nullable BlockReader reader;

        Search(Manifest manifest, Segment segment, SeriesFilter filter, int pagesAtOnce) {
            this.manifest = manifest;
            this.segment = segment;
            this.filter = filter;
            this.pagesAtOnce = pagesAtOnce;
        }

        @Override
        public @Nullable Chunk next() {
            Chunk chunk = reader == null ? null : reader.next();
            while (chunk == null && nextBlock < segment.content().blocks()) {
                TagFilter indexable = filter.indexable();
                reader = indexable == null || indexable.equals(Selection.ANY_SERIES)
                        ? whole(nextBlock++)
                        : matching(nextBlock++, indexable);
                chunk = reader == null ? null : reader.next();
            }
            reader = chunk == null ? null : reader;
            return chunk;
        }

        private BlockReader whole(int number) {
            var block = new Block(manifest, segment, number, false);
            BlockIndex index = block.index();
            return block.reader(index, index.positions(), filter::accepts, pagesAtOnce);
        }

        private @Nullable BlockReader matching(int number, TagFilter indexable) {
            int inGroup = number % GROUP_BLOCKS;
            if (selected == null || inGroup == 0) {
                Group group = group(manifest, segment, number - inGroup);
                starts = group.starts;
                selected = group.index.select(indexable);
            }
            int start = starts.get(inGroup);
            int end = starts.get(inGroup + 1);
            ImmutableRoaringBitmap chunks = selected;
            long count = chunks.rangeCardinality(start, end);
            if (count == 0) {
                return null;
            }
            var block = new Block(manifest, segment, number, count * FEW_CHUNKS < end - start);
            return block.reader(
                    block.index(),
                    chunks.selectRange(start, end).stream().map(chunk -> chunk - start),
                    entry -> filter.overlaps(entry.firstMs(), entry.lastMs()),
                    pagesAtOnce);
        }
    }

    private final class Block implements BlockReader.Parts {
        private final Manifest manifest;
        private final UUID segment;
        private final int number;
        private final boolean fewChunks;
        private final boolean keepsPages;

        Block(Manifest manifest, Segment segment, int number, boolean fewChunks) {
            this.manifest = manifest;
            this.segment = segment.id();
            this.fewChunks = fewChunks;
            keepsPages = fewChunks || segment.content().weight() <= SMALL_WEIGHT;
            this.number = number;
        }

        /**
         * The index is kept as it is stored, which takes a tenth of the memory or less. For a few chunks it is also
         * kept unpacked, because unpacking would cost more than reading these.
         */
        BlockIndex index() {
            var key = new PartKey(segment, number, UNPACKED_INDEX);
            if (cache.find(key) instanceof BlockIndex cached) {
                return cached;
            }
            var index = new BlockIndex(read(List.of(BlockIndex.INDEX), true).get(0));
            if (fewChunks) {
                cache.keep(key, index, index.memoryBytes());
            }
            return index;
        }

        /** Texts are interned, because each bucket repeats the series of the others. */
        BlockReader reader(BlockIndex index, IntStream positions, Predicate<BlockIndex.Entry> filter, int pagesAtOnce) {
            return new BlockReader(index, index.entries(positions, String::intern), this, filter, pagesAtOnce);
        }

        @Override
        public byte[] summaries() {
            var key = new PartKey(segment, number, BlockIndex.SUMMARIES);
            if (cache.find(key) instanceof byte[] cached) {
                return cached;
            }
            byte[] summaries =
                    new ByteReader(fetch(List.of(BlockIndex.SUMMARIES)).get(0)).compressed();
            cache.keep(key, summaries, summaries.length);
            return summaries;
        }

        @Override
        public List<byte[]> read(List<Integer> numbers) {
            return read(numbers, keepsPages);
        }

        private List<byte[]> read(List<Integer> numbers, boolean keep) {
            List<byte[]> parts = new ArrayList<>();
            while (parts.size() < numbers.size()
                    && cache.find(new PartKey(segment, number, numbers.get(parts.size()))) instanceof byte[] part) {
                parts.add(part);
            }
            if (parts.size() < numbers.size()) {
                parts = fetch(numbers);
                for (int i = 0; keep && i < parts.size(); i++) {
                    cache.keep(new PartKey(segment, number, numbers.get(i)), parts.get(i), parts.get(i).length);
                }
            }
            return parts;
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
