package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.StoreException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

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

    /** The numbers that are stored for each chunk. */
    private static final int FIELDS = 7;

    /** The approximate memory for a chunk, without the text of its series. */
    private static final int CHUNK_BYTES = 40;

    /** The texts of the series, which become strings only for the chunks that are wanted. */
    private final byte[] names;

    /** For each chunk, the position of its text; -1 for the empty one of the first chunks. */
    private final int[] nameAt;

    private final long[] firstMs;
    private final long[] lastMs;
    private final BitSet hasDetails = new BitSet();
    private final int[] page;
    private final int[] to;
    private final int[] summariesTo;

    /** For each page, the index after the last point of each of its chunks. */
    private final List<int[]> pageEnds = new ArrayList<>();

    public BlockIndex(byte[] part) {
        var outer = new ByteReader(part);
        requireFormat(outer.size(), FORMAT);
        names = outer.compressed();
        var texts = new ByteReader(names);
        var in = new ByteReader(outer.compressed());
        int count = in.countsLeft() / FIELDS;
        nameAt = new int[count];
        firstMs = new long[count];
        lastMs = new long[count];
        page = new int[count];
        to = new int[count];
        summariesTo = new int[count];
        int text = -1;
        long atMs = 0;
        int pageStart = 0;
        for (int i = 0; i < count; i++) {
            if (in.flag()) {
                text = texts.at();
                texts.skipText();
            }
            nameAt[i] = text;
            atMs += in.signed();
            firstMs[i] = atMs;
            lastMs[i] = atMs + in.count();
            hasDetails.set(i, in.flag());
            for (int pages = in.size(); pages > 0; pages--) {
                pageEnds.add(Arrays.copyOfRange(to, pageStart, i));
                pageStart = i;
            }
            page[i] = FIRST_PAGE + pageEnds.size();
            to[i] = from(i) + in.size();
            summariesTo[i] = summariesFrom(i) + in.size();
        }
        pageEnds.add(Arrays.copyOfRange(to, pageStart, count));
    }

    private int from(int position) {
        return position > 0 && page[position - 1] == page[position] ? to[position - 1] : 0;
    }

    private int summariesFrom(int position) {
        return position > 0 ? summariesTo[position - 1] : 0;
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

    /** The positions of all chunks. */
    public IntStream positions() {
        return IntStream.range(0, to.length);
    }

    /**
     * The chunks at some ascending positions.
     *
     * @param share gives the object to keep for the text of a series
     */
    public List<Entry> entries(IntStream positions, UnaryOperator<String> share) {
        List<Entry> entries = new ArrayList<>();
        String series = BEFORE_FIRST.series;
        int text = -1;
        for (int i : positions.toArray()) {
            if (nameAt[i] != text) {
                text = nameAt[i];
                series = share.apply(new ByteReader(names, text).text());
            }
            entries.add(new Entry(
                    series,
                    firstMs[i],
                    lastMs[i],
                    hasDetails.get(i),
                    page[i],
                    from(i),
                    to[i],
                    summariesFrom(i),
                    summariesTo[i]));
        }
        return entries;
    }

    /** The approximate size in memory. */
    public int memoryBytes() {
        return names.length + CHUNK_BYTES * to.length;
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
