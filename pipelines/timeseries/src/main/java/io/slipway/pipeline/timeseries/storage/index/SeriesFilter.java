package io.slipway.pipeline.timeseries.storage.index;

import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies a {@link Selection}, and remembers its answers: each series is in many blocks. Not thread-safe. */
public final class SeriesFilter {
    private static final int MAX_REMEMBERED = 20_000;

    private final Selection selection;
    private final boolean anySeries;
    private final Map<String, Boolean> answers = new HashMap<>();

    public SeriesFilter(Selection selection) {
        this.selection = selection;
        anySeries = selection.filter().equals(Selection.ANY_SERIES);
    }

    /** Its condition on series, if a {@link TagIndex} can answer that; otherwise null. */
    public @Nullable TagFilter indexable() {
        return selection.filter() instanceof TagFilter filter ? filter : null;
    }

    public boolean overlaps(long firstMs, long lastMs) {
        return selection.overlaps(firstMs, lastMs);
    }

    public boolean accepts(String series) {
        if (answers.size() == MAX_REMEMBERED) {
            answers.clear();
        }
        return anySeries || answers.computeIfAbsent(series, selection::matches);
    }

    public boolean accepts(BlockIndex.Entry chunk) {
        return accepts(chunk.series(), chunk.firstMs(), chunk.lastMs());
    }

    public boolean accepts(String series, long firstMs, long lastMs) {
        return overlaps(firstMs, lastMs) && accepts(series);
    }
}
