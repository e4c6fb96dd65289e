package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The first part of a block: the series, the times and the place of each of its chunks. Immutable. */
public final class BlockIndex {
    /** The parts of a block: this index, the {@link Summaries} of all chunks, and then each {@link Page}. */
    public static final int INDEX = 0;

    public static final int SUMMARIES = 1;
    static final int FIRST_PAGE = 2;

    private static final int FORMAT = 1;

    /**
     * One chunk.
     *
     * @param page the number of the part with its points, where they are at {@code from} to {@code to}, exclusive
     * @param summariesFrom the position of its summaries; the same as {@code summariesTo} if it has none
     */
    public record Entry(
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

    /** For each page, the index after the last point of each of its chunks. */
    private final List<int[]> pageEnds = new ArrayList<>();

    /**
     * @param wanted tests the position of each chunk in the block, from 0; the others get no entry
     * @param share gives the object to keep for the text of a series
     */
    public BlockIndex(byte[] part, IntPredicate wanted, UnaryOperator<String> share) {
        var outer = new ByteReader(part);
        requireFormat(outer.size(), FORMAT);
        var names = new Names(outer.compressed(), share);
        var in = new ByteReader(outer.compressed());
        long firstMs = 0;
        int from = 0;
        int summariesFrom = 0;
        IntStream.Builder ends = IntStream.builder();
        for (int position = 0; in.hasMore(); position++) {
            if (in.flag()) {
                names.advance();
            }
            firstMs += in.signed();
            long lastMs = firstMs + in.count();
            boolean hasDetails = in.flag();
            for (int pages = in.size(); pages > 0; pages--) {
                pageEnds.add(ends.build().toArray());
                ends = IntStream.builder();
                from = 0;
            }
            int to = from + in.size();
            int summariesTo = summariesFrom + in.size();
            if (wanted.test(position)) {
                int page = FIRST_PAGE + pageEnds.size();
                entries.add(new Entry(
                        names.current(), firstMs, lastMs, hasDetails, page, from, to, summariesFrom, summariesTo));
            }
            ends.add(to);
            from = to;
            summariesFrom = summariesTo;
        }
        pageEnds.add(ends.build().toArray());
    }

    /** The texts of the series, which become strings only for wanted chunks. */
    private static final class Names {
        private final byte[] bytes;
        private final ByteReader in;
        private final UnaryOperator<String> share;
        private int at;
        private @Nullable String current = BEFORE_FIRST.series;

        Names(byte[] bytes, UnaryOperator<String> share) {
            this.bytes = bytes;
            this.share = share;
            in = new ByteReader(bytes);
        }

        void advance() {
            at = in.at();
            in.skipText();
            current = null;
        }

        String current() {
            if (current == null) {
                current = share.apply(new ByteReader(bytes, at).text());
            }
            return current;
        }
    }

    /** Refuses what a later release has written. */
    public static void requireFormat(int found, int newest) {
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

    public List<Entry> entries() {
        return entries;
    }

    /** As {@link #ends(List, int)} for all chunks, wanted or not. */
    int[] ends(int page) {
        return pageEnds.get(page - FIRST_PAGE);
    }

    /** For each chunk of a page, the index after its last point. */
    static int[] ends(List<Entry> entries, int page) {
        return entries.stream()
                .filter(entry -> entry.page == page)
                .mapToInt(Entry::to)
                .toArray();
    }
}
