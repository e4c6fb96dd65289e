package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Summary;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** The points of consecutive summaries of a chunk, at least one. The chunk is only unpacked if these do not suffice. */
record SummarizedPart(Chunk whole, List<Summary> summaries) implements Chunk {
    @Override
    public String series() {
        return whole.series();
    }

    @Override
    public long firstMs() {
        return summaries.get(0).firstMs();
    }

    @Override
    public long lastMs() {
        return summaries.get(summaries.size() - 1).lastMs();
    }

    @Override
    public long count() {
        return summaries.stream().mapToLong(Summary::count).sum();
    }

    @Override
    public boolean hasDetails() {
        return whole.hasDetails();
    }

    @Override
    public Points points() {
        return whole.points().between(firstMs(), lastMs());
    }

    @Override
    public void summarize(LongUnaryOperator intervalEnd, Consumer<Summary> reader) {
        if (summaries.stream().allMatch(one -> one.lastMs() <= intervalEnd.applyAsLong(one.firstMs()))) {
            summaries.forEach(reader);
        } else {
            Chunk.super.summarize(intervalEnd, reader);
        }
    }
}
