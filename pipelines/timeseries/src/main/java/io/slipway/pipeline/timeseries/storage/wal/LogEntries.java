package io.slipway.pipeline.timeseries.storage.wal;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import io.slipway.pipeline.timeseries.storage.blocks.BlockReader;
import io.slipway.pipeline.timeseries.storage.blocks.ByteReader;
import io.slipway.pipeline.timeseries.storage.blocks.ByteWriter;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The format of entries of the log: a block of points without summaries, or deletions. */
public final class LogEntries {
    private static final int POINTS = 1;
    private static final int DELETIONS = 2;
    private static final int MAX_DELETION_BYTES = 512 * 1024;

    private LogEntries() {}

    /** The entry for the parts of a block. */
    public static byte[] ofBlock(List<byte[]> parts) {
        ByteWriter out = new ByteWriter().count(POINTS);
        parts.forEach(out::bytes);
        return out.toArray();
    }

    public static List<byte[]> ofDeletions(List<Deletion> deletions) {
        List<byte[]> entries = new ArrayList<>();
        for (Iterator<Deletion> each = deletions.iterator(); each.hasNext(); ) {
            var out = new ByteWriter();
            while (each.hasNext() && out.size() < MAX_DELETION_BYTES) {
                Deletion one = each.next();
                out.text(one.series())
                        .signed(one.firstMs())
                        .text(one.firstDetail())
                        .signed(one.lastMs());
                out.flag(one.lastDetail() != null);
                if (one.lastDetail() != null) {
                    out.text(one.lastDetail());
                }
                out.signed(one.versionUs());
            }
            entries.add(
                    new ByteWriter().count(DELETIONS).compressed(out.toArray()).toArray());
        }
        return entries;
    }

    /** Passes the chunks or deletions of an entry that {@code filter} accepts. */
    public static void read(byte[] entry, SeriesFilter filter, Consumer<Chunk> chunks, Consumer<Deletion> deletions) {
        var in = new ByteReader(entry);
        int kind = in.size();
        BlockIndex.requireFormat(kind, DELETIONS);
        if (kind == DELETIONS) {
            readDeletions(new ByteReader(in.compressed()), filter, deletions);
            return;
        }
        List<byte[]> parts = new ArrayList<>();
        while (in.hasMore()) {
            parts.add(in.bytes());
        }
        var index = new BlockIndex(parts.get(BlockIndex.INDEX));
        var block = new BlockReader(
                index,
                index.entries(index.positions(), UnaryOperator.identity()),
                numbers -> numbers.stream().map(parts::get).toList(),
                filter::accepts,
                1);
        for (Chunk chunk = block.next(); chunk != null; chunk = block.next()) {
            chunks.accept(chunk);
        }
    }

    private static void readDeletions(ByteReader in, SeriesFilter filter, Consumer<Deletion> deletions) {
        while (in.hasMore()) {
            var one = new Deletion(
                    in.text(), in.signed(), in.text(), in.signed(), in.flag() ? in.text() : null, in.signed());
            if (filter.accepts(one.series(), one.firstMs(), one.lastMs())) {
                deletions.accept(one);
            }
        }
    }
}
