package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Summary;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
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

    private final BlockIndex index;
    private final Parts parts;
    private final int pagesAtOnce;
    private final List<BlockIndex.Entry> selected = new ArrayList<>();
    private List<Integer> fetchedNumbers = List.of();
    private List<byte[]> fetched = List.of();
    private SoftReference<@Nullable Points> unpacked = new SoftReference<>(null);
    private int unpackedNumber;
    private SoftReference<byte @Nullable []> summaries = new SoftReference<>(null);
    private int next;

    public BlockReader(BlockIndex index, Parts parts, Predicate<BlockIndex.Entry> filter, int pagesAtOnce) {
        this.index = index;
        this.parts = parts;
        this.pagesAtOnce = pagesAtOnce;
        for (BlockIndex.Entry entry : index.entries()) {
            if (filter.test(entry)) {
                selected.add(entry);
            }
        }
    }

    /** The next chunk; null after the last. */
    public @Nullable Chunk next() {
        return next < selected.size() ? new Stored(selected.get(next++)) : null;
    }

    private Points page(int number) {
        Points points = unpackedNumber == number ? unpacked.get() : null;
        if (points == null) {
            if (!fetchedNumbers.contains(number)) {
                List<Integer> numbers = selected.stream()
                        .map(BlockIndex.Entry::page)
                        .filter(page -> page >= number)
                        .distinct()
                        .limit(pagesAtOnce)
                        .toList();
                fetched = parts.read(numbers);
                fetchedNumbers = numbers;
            }
            points = Page.read(fetched.get(fetchedNumbers.indexOf(number)), index.ends(number));
            unpacked = new SoftReference<>(points);
            unpackedNumber = number;
        }
        return points;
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
            return page(entry.page()).slice(entry.from(), entry.to());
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
