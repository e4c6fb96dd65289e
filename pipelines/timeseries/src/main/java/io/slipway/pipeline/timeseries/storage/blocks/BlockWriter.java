package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Packs sorted points into chunks, pages and blocks. Small chunks share a page; a long one has its own, so that a query
 * for a short time or one series reads little else. A block stays below 3 MB, which Cassandra takes in one write. Not
 * thread-safe.
 */
public final class BlockWriter {
    private static final int CHUNK_POINTS = 8192;
    private static final int PAGE_POINTS = 4096;
    private static final int DETAIL_CHARS = 128 * 1024;
    private static final int BLOCK_PAGES = 64;
    public static final int BLOCK_CHUNKS = 2048;
    private static final int BLOCK_BYTES = 1024 * 1024;

    private final boolean summarizes;
    private final Consumer<List<byte[]>> blocks;
    private final List<BlockIndex.Entry> entries = new ArrayList<>();
    private final List<byte[]> pages = new ArrayList<>();
    private final List<Points> pieces = new ArrayList<>();
    private ByteWriter summaries = new ByteWriter();
    private Points.Builder page = new Points.Builder(0);
    private String series = "";
    private int chunkPoints;
    private int pageChars;
    private int blockBytes;
    private long weight;

    /** @param blocks gets the parts of each block */
    public BlockWriter(boolean summarizes, Consumer<List<byte[]>> blocks) {
        this.summarizes = summarizes;
        this.blocks = blocks;
    }

    /** The approximate memory for so many points of one series, when they are unpacked. */
    public static long weight(String series, int points) {
        return 64 + series.length() + 16L * points;
    }

    /** What a detail adds to that. */
    public static int weight(String detail) {
        return 56 + detail.length();
    }

    /** Adds points, which follow the earlier ones of their series. */
    public void add(String of, Points points) {
        if (!of.equals(series)) {
            endChunk();
            series = of;
        }
        for (int from = 0; from < points.size(); ) {
            int to = Math.min(points.size(), from + CHUNK_POINTS - chunkPoints);
            for (int i = from; points.hasDetails() && i < to; i++) {
                pageChars += points.detail(i).length();
                weight += weight(points.detail(i));
                to = pageChars >= DETAIL_CHARS ? i + 1 : to;
            }
            pieces.add(points.slice(from, to));
            chunkPoints += to - from;
            from = to;
            if (chunkPoints == CHUNK_POINTS || pageChars >= DETAIL_CHARS) {
                endChunk();
            }
        }
    }

    /** Passes on the last block. Returns the weight of all points. */
    public long finish() {
        endChunk();
        endBlock();
        return weight;
    }

    private void endChunk() {
        if (pieces.isEmpty()) {
            return;
        }
        var chunk = new Chunk.Unpacked(series, joined());
        int summariesFrom = summaries.size();
        if (summarizes) {
            Summaries.write(chunk, summaries);
        }
        entries.add(new BlockIndex.Entry(
                series,
                chunk.firstMs(),
                chunk.lastMs(),
                chunk.hasDetails(),
                BlockIndex.FIRST_PAGE + pages.size(),
                page.size(),
                page.size() + chunkPoints,
                summariesFrom,
                summaries.size()));
        page.addAll(chunk.points());
        weight += weight(series, chunkPoints);
        blockBytes += 3 * series.length() + summaries.size() - summariesFrom;
        pieces.clear();
        chunkPoints = 0;
        if (page.size() >= PAGE_POINTS || pageChars >= DETAIL_CHARS) {
            endPage();
        }
        if (pages.size() == BLOCK_PAGES || entries.size() == BLOCK_CHUNKS || blockBytes >= BLOCK_BYTES) {
            endBlock();
        }
    }

    private Points joined() {
        if (pieces.size() == 1) {
            return pieces.get(0);
        }
        var all = new Points.Builder(chunkPoints);
        pieces.forEach(all::addAll);
        return all.asAdded();
    }

    private void endPage() {
        if (page.size() > 0) {
            byte[] packed = Page.write(page.asAdded(), BlockIndex.ends(entries, BlockIndex.FIRST_PAGE + pages.size()));
            pages.add(packed);
            blockBytes += packed.length;
            page = new Points.Builder(0);
            pageChars = 0;
        }
    }

    private void endBlock() {
        endPage();
        if (entries.isEmpty()) {
            return;
        }
        List<byte[]> parts = new ArrayList<>();
        parts.add(BlockIndex.write(entries));
        parts.add(new ByteWriter().compressed(summaries.toArray()).toArray());
        parts.addAll(pages);
        blocks.accept(parts);
        entries.clear();
        pages.clear();
        summaries = new ByteWriter();
        blockBytes = 0;
    }
}
