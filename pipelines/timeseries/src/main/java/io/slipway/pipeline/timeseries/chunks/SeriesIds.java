package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.TagFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntConsumer;

/**
 * Numbers the series of the shared log from 0, for all tracks together. It indexes them when a query first needs that,
 * so a process that only compacts never does. Thread-safe.
 */
final class SeriesIds {
    /** An index with fewer series is built again with the next ones, so that new series do not make many indexes. */
    private static final int SMALL_INDEX = 2048;

    /** The answer for one filter, which a query applies to many tracks. */
    private record Selected(TagFilter filter, int count, BitSet ids) {}

    private final Map<String, Integer> ids = new HashMap<>();
    private String[] texts = new String[16];
    private final List<TagIndex> indexes = new ArrayList<>();
    private int lastIndexFrom;
    private int indexed;
    private long weight;
    private volatile @Nullable Selected last;

    /** The approximate memory for a series. */
    static int weight(String series) {
        return 112 + series.length();
    }

    /** That of all its series. */
    synchronized long weight() {
        return weight;
    }

    /** The number of a series, which gets the next one if it is new. */
    synchronized int idOf(String series) {
        return ids.computeIfAbsent(series, added -> {
            int id = ids.size();
            texts = id < texts.length ? texts : Arrays.copyOf(texts, 2 * id);
            texts[id] = added;
            weight += weight(added);
            return id;
        });
    }

    /** Finds the texts of the series that have a number now. */
    synchronized IntFunction<String> texts() {
        String[] known = texts;
        return id -> known[id];
    }

    /** Tests the numbers that were given out before this call. The result is as thread-safe as the filter. */
    IntPredicate select(SeriesFilter filter) {
        TagFilter indexable = filter.indexable();
        if (indexable == null) {
            IntFunction<String> text = texts();
            return id -> filter.accepts(text.apply(id));
        }
        if (indexable.equals(Selection.ANY_SERIES)) {
            return id -> true;
        }
        int count = count();
        Selected found = last;
        if (found == null || found.count < count || !found.filter.equals(indexable)) {
            var selected = new BitSet();
            indexes().forEach(index -> index.select(indexable).forEach((IntConsumer) selected::set));
            found = new Selected(indexable, count, selected);
            last = found;
        }
        return found.ids::get;
    }

    private synchronized int count() {
        return ids.size();
    }

    private synchronized List<TagIndex> indexes() {
        while (indexed < ids.size()) {
            boolean again = !indexes.isEmpty() && indexed - lastIndexFrom < SMALL_INDEX;
            int from = again ? lastIndexFrom : indexed;
            int to = Math.min(ids.size(), from + TagIndex.MAX_SERIES);
            var index = new TagIndex(from, Arrays.asList(texts).subList(from, to));
            if (again) {
                indexes.remove(indexes.size() - 1);
            }
            indexes.add(index);
            lastIndexFrom = from;
            indexed = to;
        }
        return List.copyOf(indexes);
    }
}
