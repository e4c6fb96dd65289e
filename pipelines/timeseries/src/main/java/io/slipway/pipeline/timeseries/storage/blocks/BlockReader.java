package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Summary;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The selected chunks of one block. Pages and summaries are read when a chunk first needs them. A query over decades
 * has hundreds of readers, so what is unpacked gives way when memory is short. Not thread-safe.
 */
public final class BlockReader {
    /** Where the parts of the block are. */
    public interface Parts {
        /** The parts with these numbers, which ascend. */
        List<byte[]> read(List<Integer> numbers);

        /** The summaries, decompressed. */
        default byte[] summaries() {
            return new ByteReader(read(List.of(BlockIndex.SUMMARIES)).get(0)).compressed();
        }
    }

    /**
     * The points of a page from its first selected chunk to its last.
     *
     * @param ends for each chunk of the page, the index after its last point
     */
    private record Span(int[] ends, int from, int to) {}

    private final NavigableMap<Integer, Span> spans = new TreeMap<>();
    private final Parts parts;
    private final int pagesAtOnce;
    private final List<BlockIndex.Entry> selected;
    private List<Integer> fetchedNumbers = List.of();
    private List<byte[]> fetched = List.of();
    private SoftReference<@Nullable Points> unpacked = new SoftReference<>(null);
    private int unpackedNumber;
    private SoftReference<byte @Nullable []> summaries = new SoftReference<>(null);
    private int next;

    /** @param entries some of the index, in their order */
    public BlockReader(
            BlockIndex index,
            List<BlockIndex.Entry> entries,
            Parts parts,
            Predicate<BlockIndex.Entry> filter,
            int pagesAtOnce) {
        this.parts = parts;
        this.pagesAtOnce = pagesAtOnce;
        selected = entries.stream().filter(filter).toList();
        for (int first = 0, last = 0; last < selected.size(); last++) {
            BlockIndex.Entry entry = selected.get(last);
            if (last + 1 == selected.size() || selected.get(last + 1).page() != entry.page()) {
                spans.put(
                        entry.page(),
                        new Span(index.ends(entry.page()), selected.get(first).from(), entry.to()));
                first = last + 1;
            }
        }
    }

    /** The next chunk; null after the last. */
    public @Nullable Chunk next() {
        return next < selected.size() ? new Stored(selected.get(next++)) : null;
    }

    private Points pointsOf(BlockIndex.Entry chunk) {
        int number = chunk.page();
        Span span = Objects.requireNonNull(spans.get(number));
        Points points = unpackedNumber == number ? unpacked.get() : null;
        if (points == null) {
            if (!fetchedNumbers.contains(number)) {
                List<Integer> numbers = spans.tailMap(number).keySet().stream()
                        .limit(pagesAtOnce)
                        .toList();
                fetched = parts.read(numbers);
                fetchedNumbers = numbers;
            }
            points = Page.read(fetched.get(fetchedNumbers.indexOf(number)), span.ends, span.from, span.to);
            unpacked = new SoftReference<>(points);
            unpackedNumber = number;
        }
        return points.slice(chunk.from() - span.from, chunk.to() - span.from);
    }

    private byte[] summaries() {
        byte[] bytes = summaries.get();
        if (bytes == null) {
            bytes = parts.summaries();
            summaries = new SoftReference<>(bytes);
        }
        return bytes;
    }

    private final class Stored implements Chunk {
        private final BlockIndex.Entry entry;

        Stored(BlockIndex.Entry entry) {
            this.entry = entry;
        }

        @Override
        public String series() {
            return entry.series();
        }

        @Override
        public long firstMs() {
            return entry.firstMs();
        }

        @Override
        public long lastMs() {
            return entry.lastMs();
        }

        @Override
        public long count() {
            return (long) entry.to() - entry.from();
        }

        @Override
        public boolean hasDetails() {
            return entry.hasDetails();
        }

        @Override
        public Points points() {
            return pointsOf(entry);
        }

        @Override
        public @Nullable Chunk between(long startMs, long endMs) {
            List<Summary> stored =
                    stored(atMs -> atMs < startMs ? startMs - 1 : atMs <= endMs ? endMs : Long.MAX_VALUE);
            if (stored == null) {
                return Chunk.super.between(startMs, endMs);
            }
            stored.removeIf(one -> one.firstMs() < startMs || one.firstMs() > endMs);
            return stored.isEmpty() ? null : new SummarizedPart(this, stored);
        }

        /** Null if there are none, or if one reaches into two intervals. */
        private @Nullable List<Summary> stored(LongUnaryOperator intervalEnd) {
            return entry.summariesFrom() == entry.summariesTo()
                    ? null
                    : Summaries.read(
                            new ByteReader(summaries(), entry.summariesFrom()),
                            entry.summariesTo(),
                            firstMs(),
                            intervalEnd);
        }

        @Override
        public void summarize(LongUnaryOperator intervalEnd, Consumer<Summary> reader) {
            List<Summary> stored = stored(intervalEnd);
            if (stored == null) {
                Chunk.super.summarize(intervalEnd, reader);
            } else {
                stored.forEach(reader);
            }
        }
    }
}
