package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Selection;
import java.util.HashMap;
import java.util.Map;

/** Applies a {@link Selection}, and remembers its answers: each series is in many blocks. Not thread-safe. */
final class SeriesFilter {
    private static final int MAX_REMEMBERED = 20_000;

    private final Selection selection;
    private final Map<String, Boolean> answers = new HashMap<>();

    SeriesFilter(Selection selection) {
        this.selection = selection;
    }

    boolean accepts(String series, long firstMs, long lastMs) {
        if (answers.size() == MAX_REMEMBERED) {
            answers.clear();
        }
        return selection.overlaps(firstMs, lastMs)
                && (selection.filter().equals(Selection.ANY_SERIES)
                        || answers.computeIfAbsent(series, selection::matches));
    }
}
