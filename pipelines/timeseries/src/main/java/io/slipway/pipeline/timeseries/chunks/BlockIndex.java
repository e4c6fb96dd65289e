package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The first part of a block: the series, the times and the place of each of its chunks. Immutable. */
final class BlockIndex {
    /** The parts of a block: this index, the {@link Summaries} of all chunks, and then each {@link Page}. */
    static final int INDEX = 0;

    static final int SUMMARIES = 1;
    static final int FIRST_PAGE = 2;

    private static final int FORMAT = 1;

    /**
     * One chunk.
     *
     * @param page the number of the part with its points, where they are at {@code from} to {@code to}, exclusive
     * @param summariesFrom the position of its summaries; the same as {@code summariesTo} if it has none
     */
    record Entry(
            String series,
            long firstMs,
            long lastMs,
            boolean hasDetails,
            int page,
            int from,
            int to,
            int summariesFrom,
            int summariesTo) {}

    private static final Entry BEFORE_FIRST = new Entry("", 0, 0, false, FIRST_PAGE, 0, 0, 0, 0);

    private final List<Entry> entries = new ArrayList<>();
    private final int memoryBytes;

    /** @param share gives the object to keep for the text of a series */
    BlockIndex(byte[] part, UnaryOperator<String> share) {
        var outer = new ByteReader(part);
        requireFormat(outer.size(), FORMAT);
        var names = new ByteReader(outer.compressed());
        var in = new ByteReader(outer.compressed());
        Entry last = BEFORE_FIRST;
        while (in.hasMore()) {
            String series = in.flag() ? share.apply(names.text()) : last.series;
            long firstMs = last.firstMs + in.signed();
            long lastMs = firstMs + in.count();
            boolean hasDetails = in.flag();
            int page = last.page + in.size();
            int from = page == last.page ? last.to : 0;
            last = new Entry(
                    series,
                    firstMs,
                    lastMs,
                    hasDetails,
                    page,
                    from,
                    from + in.size(),
                    last.summariesTo,
                    last.summariesTo + in.size());
            entries.add(last);
        }
        memoryBytes = names.at() + 100 * entries.size();
    }

    /** Refuses what a later release has written. */
    static void requireFormat(int found, int newest) {
        if (found > newest) {
            throw StoreException.retry("points are stored in format " + found + ", expected at most " + newest
                    + "; run the release of Slipway that wrote them");
        }
    }

    static byte[] write(List<Entry> entries) {
        var names = new ByteWriter();
        var out = new ByteWriter();
        Entry last = BEFORE_FIRST;
        for (Entry entry : entries) {
            boolean otherSeries = !entry.series.equals(last.series);
            if (otherSeries) {
                names.text(entry.series);
            }
            out.flag(otherSeries).signed(entry.firstMs - last.firstMs).count(entry.lastMs - entry.firstMs);
            out.flag(entry.hasDetails).count(entry.page - last.page).count(entry.to - entry.from);
            out.count(entry.summariesTo - entry.summariesFrom);
            last = entry;
        }
        return new ByteWriter()
                .count(FORMAT)
                .compressed(names.toArray())
                .compressed(out.toArray())
                .toArray();
    }

    List<Entry> entries() {
        return entries;
    }

    /** The approximate size in memory. */
    int memoryBytes() {
        return memoryBytes;
    }

    /** For each chunk of a page, the index after its last point. */
    static int[] ends(List<Entry> entries, int page) {
        return entries.stream()
                .filter(entry -> entry.page == page)
                .mapToInt(Entry::to)
                .toArray();
    }
}
