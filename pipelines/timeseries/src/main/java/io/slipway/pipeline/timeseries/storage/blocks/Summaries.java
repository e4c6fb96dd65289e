package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The format of a chunk's summaries: one for each hour or day of UTC, or for the whole chunk, whichever is the shortest
 * that has enough points to be worth its space. A point exactly on the hour or day has a summary of its own, because
 * PromQL counts it to the interval before and KairosDB to the one after.
 */
final class Summaries {
    private static final int MIN_POINTS = 90;
    private static final long[] PERIODS_MS = {3_600_000, 86_400_000, Bucket.LENGTH_MS};

    private Summaries() {}

    /** Writes none for a small chunk. */
    static void write(Chunk chunk, ByteWriter out) {
        for (long period : PERIODS_MS) {
            if (chunk.count() >= MIN_POINTS * ((chunk.lastMs() - chunk.firstMs()) / period + 1)) {
                long[] beforeMs = {chunk.firstMs()};
                chunk.summarize(
                        atMs -> atMs % period == 0 ? atMs : atMs - Math.floorMod(atMs, period) + period - 1, one -> {
                            out.count(one.firstMs() - beforeMs[0])
                                    .count(one.count())
                                    .real(one.first());
                            if (one.count() > 1) {
                                out.count(one.lastMs() - one.firstMs())
                                        .real(one.sum())
                                        .real(one.min())
                                        .real(one.max())
                                        .real(one.last());
                            }
                            beforeMs[0] = one.lastMs();
                        });
                return;
            }
        }
    }

    /** Reads up to the position {@code end}. Returns null if a summary reaches into two intervals. */
    static @Nullable List<Summary> read(ByteReader in, int end, long startMs, LongUnaryOperator intervalEnd) {
        List<Summary> all = new ArrayList<>(64);
        long beforeMs = startMs;
        while (in.at() < end) {
            long firstMs = beforeMs + in.count();
            long count = in.count();
            double first = in.real();
            beforeMs = count == 1 ? firstMs : firstMs + in.count();
            if (count > 1 && beforeMs > intervalEnd.applyAsLong(firstMs)) {
                return null;
            }
            all.add(
                    count == 1
                            ? Summary.of(firstMs, first)
                            : new Summary(firstMs, beforeMs, count, in.real(), in.real(), in.real(), first, in.real()));
        }
        return all;
    }
}
