package io.slipway.pipeline.timeseries.storage.index;

import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import org.roaringbitmap.buffer.BufferFastAggregation;
import org.roaringbitmap.buffer.ImmutableRoaringBitmap;
import org.roaringbitmap.buffer.MutableRoaringBitmap;

/**
 * An inverted index: for each value of each tag, the numbers of the series that have it. Values and bitmaps are packed
 * into a few arrays, since objects for each value would take five times the memory. Immutable.
 */
public final class TagIndex {
    /** The most series that callers put into one index, which limits the memory for building it. */
    public static final int MAX_SERIES = 32_768;

    private static final int BYTES_OF_OBJECTS = 300;

    private final Map<String, Values> tags = new HashMap<>();
    private final ImmutableRoaringBitmap all;

    /**
     * @param first the number of the first series; the others follow
     * @param series their {@link Tags#text}s
     */
    public TagIndex(int first, List<String> series) {
        Map<String, Map<String, MutableRoaringBitmap>> found = new HashMap<>();
        for (int i = 0; i < series.size(); i++) {
            int number = first + i;
            Tags.forEach(
                    series.get(i),
                    (tag, value) -> found.computeIfAbsent(tag, key -> new HashMap<>())
                            .computeIfAbsent(value, key -> new MutableRoaringBitmap())
                            .add(number));
        }
        found.forEach((tag, values) -> tags.put(tag, new Values(values)));
        all = MutableRoaringBitmap.bitmapOfRange(first, (long) first + series.size());
    }

    /** The numbers of the series that match. */
    public ImmutableRoaringBitmap select(TagFilter filter) {
        List<TagFilter.Condition> cheapFirst = new ArrayList<>(filter.conditions());
        cheapFirst.sort(Comparator.comparing(one -> one.listed() == null));
        ImmutableRoaringBitmap left = all;
        for (TagFilter.Condition condition : cheapFirst) {
            left = left.isEmpty() ? left : ImmutableRoaringBitmap.and(left, select(condition));
        }
        return left;
    }

    private ImmutableRoaringBitmap select(TagFilter.Condition condition) {
        Values values = tags.get(condition.tag());
        if (values == null) {
            return condition.ifMissing() ? all : new MutableRoaringBitmap();
        }
        List<ImmutableRoaringBitmap> accepted = new ArrayList<>();
        if (condition.ifMissing()) {
            accepted.add(ImmutableRoaringBitmap.andNot(all, values.anyValue));
        }
        if (condition.listed() == null) {
            for (int i = 0; i < values.size(); i++) {
                if (condition.values().test(values.get(i))) {
                    accepted.add(values.series(i));
                }
            }
        } else {
            for (String value : condition.listed()) {
                int i = Collections.binarySearch(values, value);
                if (i >= 0) {
                    accepted.add(values.series(i));
                }
            }
        }
        return accepted.size() == 1 ? accepted.get(0) : BufferFastAggregation.or(accepted.iterator());
    }

    /** Adds the names or values of some series. Numbers of other indexes are ignored. */
    public void list(ImmutableRoaringBitmap among, Listed listed) {
        int count = ImmutableRoaringBitmap.andCardinality(among, all);
        if (count == 0) {
            return;
        }
        String tag = listed.listing().tag();
        if (tag == null) {
            listed.found().add(Listing.SOME_SERIES);
            tags.forEach((name, values) -> {
                if (ImmutableRoaringBitmap.intersects(values.anyValue, among)) {
                    listed.found().add(name);
                }
            });
            return;
        }
        Values values = tags.get(tag);
        if (values == null) {
            return;
        }
        if (count < all.getCardinality()) {
            IntStream.range(0, values.size())
                    .filter(i -> ImmutableRoaringBitmap.intersects(values.series(i), among))
                    .forEach(i -> listed.found().add(values.get(i)));
        } else if (listed.isNew(List.of(values.texts, IntBuffer.wrap(values.textStarts)))) {
            listed.found().addAll(values);
        }
    }

    /** How many names or values {@link #list} has to look at. */
    public int count(Listing listing) {
        Values values = tags.get(listing.tag());
        return listing.tag() == null ? tags.size() : values == null ? 0 : values.size();
    }

    /** The approximate size in memory. */
    public int memoryBytes() {
        return BYTES_OF_OBJECTS
                + tags.values().stream().mapToInt(Values::memoryBytes).sum();
    }

    /** The values of one tag, sorted, each with its series. */
    private static final class Values extends AbstractList<String> implements RandomAccess {
        private final String texts;
        private final int[] textStarts;
        private final byte[] bitmaps;
        private final int[] bitmapStarts;
        private final MutableRoaringBitmap anyValue;

        Values(Map<String, MutableRoaringBitmap> series) {
            List<Map.Entry<String, MutableRoaringBitmap>> sorted = new ArrayList<>(series.entrySet());
            sorted.sort(Map.Entry.comparingByKey());
            textStarts = new int[sorted.size() + 1];
            bitmapStarts = new int[sorted.size() + 1];
            var joined = new StringBuilder();
            for (int i = 0; i < sorted.size(); i++) {
                textStarts[i + 1] = joined.append(sorted.get(i).getKey()).length();
                sorted.get(i).getValue().runOptimize();
                bitmapStarts[i + 1] = bitmapStarts[i] + sorted.get(i).getValue().serializedSizeInBytes();
            }
            texts = joined.toString();
            bitmaps = new byte[bitmapStarts[sorted.size()]];
            var out = ByteBuffer.wrap(bitmaps);
            sorted.forEach(value -> value.getValue().serialize(out));
            anyValue = BufferFastAggregation.or(series.values().iterator());
            anyValue.runOptimize();
        }

        @Override
        public int size() {
            return textStarts.length - 1;
        }

        @Override
        public String get(int index) {
            return texts.substring(textStarts[index], textStarts[index + 1]);
        }

        ImmutableRoaringBitmap series(int index) {
            return new ImmutableRoaringBitmap(
                    ByteBuffer.wrap(bitmaps, bitmapStarts[index], bitmapStarts[index + 1] - bitmapStarts[index]));
        }

        int memoryBytes() {
            return BYTES_OF_OBJECTS + texts.length() + bitmaps.length + 8 * size() + anyValue.getSizeInBytes();
        }
    }
}
