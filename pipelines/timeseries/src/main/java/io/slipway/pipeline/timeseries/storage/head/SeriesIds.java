package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.ByteKeys;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.index.TagIndex;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.buffer.BufferBitSetUtil;
import org.roaringbitmap.buffer.ImmutableRoaringBitmap;

/**
 * Numbers the series of the shared log from 0, for all tracks together. It indexes them when a query first needs that,
 * so a process that only compacts never does. Thread-safe.
 */
final class SeriesIds {
    /** An index with fewer series is built again with the next ones, so that new series do not make many indexes. */
    private static final int SMALL_INDEX = 2048;

    /** The answer for one filter, which a query applies to many tracks. */
    private record Selected(TagFilter filter, int count, BitSet ids) {}

    private final ByteKeys<Integer> ids = new ByteKeys<>();
    private int count;
    private String[] texts = new String[16];
    private final List<TagIndex> indexes = new ArrayList<>();
    private int lastIndexFrom;
    private int indexed;
    private long weight;
    private volatile @Nullable Selected last;

    /** The approximate memory for all its series. */
    synchronized long weight() {
        return weight;
    }

    /** The number of the series whose text is in a range of bytes. A new one gets the next. */
    int idOf(byte[] bytes, int from, int to) {
        Integer known = ids.get(bytes, from, to);
        return known == null ? add(bytes, from, to) : known;
    }

    /** Only one thread adds series. */
    private synchronized int add(byte[] bytes, int from, int to) {
        texts = count < texts.length ? texts : Arrays.copyOf(texts, 2 * count);
        texts[count] = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        weight += SharedEntries.weightOfSeries(to - from);
        ids.add(bytes, from, to, count);
        return count++;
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
        int known = count();
        Selected found = last;
        if (found == null || found.count < known || !found.filter.equals(indexable)) {
            var selected = new BitSet();
            indexes().forEach(index -> index.select(indexable).forEach((IntConsumer) selected::set));
            found = new Selected(indexable, known, selected);
            last = found;
        }
        return found.ids::get;
    }

    /** Adds the names or values of some series: from the indexes, unless these have more values than that. */
    void list(BitSet series, Listed listed) {
        ImmutableRoaringBitmap among = BufferBitSetUtil.bitmapOf(series);
        if (among.isEmpty() || !listed.isNew(List.of(this, among))) {
            return;
        }
        List<TagIndex> all = indexes();
        if (all.stream().mapToInt(index -> index.count(listed.listing())).sum() < among.getCardinality()) {
            all.forEach(index -> index.list(among, listed));
        } else {
            series.stream().mapToObj(texts()).forEach(listed::addSeries);
        }
    }

    private synchronized int count() {
        return count;
    }

    private synchronized List<TagIndex> indexes() {
        while (indexed < count) {
            boolean again = !indexes.isEmpty() && indexed - lastIndexFrom < SMALL_INDEX;
            int from = again ? lastIndexFrom : indexed;
            int to = Math.min(count, from + TagIndex.MAX_SERIES);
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
