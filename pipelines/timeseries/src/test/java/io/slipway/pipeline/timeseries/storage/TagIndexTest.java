package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.TagFilter.Condition;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.index.TagIndex;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The index finds what a test of each series finds, in memory and in blocks, and reads no other block. */
class TagIndexTest {
    /** More than one index takes. */
    private static final int MANY = TagIndex.MAX_SERIES + 3000;

    private static final List<String> ODD_VALUES = List.of("a,b", "a=b", "a\\", "{}", "größe", "\uD83D\uDE00", "a");

    private final MemoryTables tables = new MemoryTables(StorageFormat.SHARED_LOG);
    private final AtomicInteger blockReads = new AtomicInteger();
    private final ChunkTables counted = (ChunkTables) Proxy.newProxyInstance(
            ChunkTables.class.getClassLoader(), new Class<?>[] {ChunkTables.class}, (proxy, method, arguments) -> {
                blockReads.addAndGet(method.getName().equals("readBlock") ? 1 : 0);
                return method.invoke(tables, arguments);
            });
    private ChunkStorage storage = MemoryStore.chunksOn(counted);
    private final Random random = new Random(1);
    private final List<Tags> written = new ArrayList<>();

    /** Writes further series, whose values are their numbers. */
    private void write(int count) {
        List<StoredPoint> points = new ArrayList<>();
        for (int number = written.size(); points.size() < count; number++) {
            Map<String, String> tags = new HashMap<>(Map.of("id", "i" + number, "pod", "p" + number % 100));
            if (number % 3 > 0) {
                tags.put("o,dd", ODD_VALUES.get(number % ODD_VALUES.size()));
            }
            written.add(Tags.of(tags));
            points.add(StoredPoint.read("m", Tags.of(tags), "", 1, Value.of(number)));
        }
        StoreException.await(storage.write(PlainMap.TRACK, points));
    }

    private Condition condition() {
        Tags some = written.get(random.nextInt(written.size()));
        String tag = List.of("id", "pod", "o,dd", "unknown").get(random.nextInt(4));
        String value = some.values().getOrDefault(tag, "none");
        return switch (random.nextInt(3)) {
            case 0 -> Condition.oneOf(tag, List.of(value, "p7", "other"), random.nextBoolean());
            case 1 -> Condition.matching(tag, other -> other.startsWith(value), random.nextBoolean());
            default -> Condition.matching(tag, other -> other.length() < value.length(), random.nextBoolean());
        };
    }

    private static Selection selection(Condition... conditions) {
        return new Selection(0, 9, new TagFilter(List.of(conditions)));
    }

    private void compare(Selection selection) {
        List<Integer> expected = IntStream.range(0, written.size())
                .filter(number -> selection.filter().test(written.get(number)))
                .boxed()
                .toList();
        assertThat(numbers(selection)).isEqualTo(expected);
        for (Listing listing : List.of(Listing.NAMES, new Listing("pod"), new Listing("o,dd"))) {
            Set<String> listed = new HashSet<>();
            for (int number : expected) {
                written.get(number).forEach((tag, value) -> {
                    if (listing.tag() == null) {
                        listed.addAll(List.of(Listing.SOME_SERIES, tag));
                    } else if (tag.equals(listing.tag())) {
                        listed.add(value);
                    }
                });
            }
            assertThat(storage.list(PlainMap.TRACK, selection, listing)).isEqualTo(listed);
        }
    }

    private List<Integer> numbers(Selection selection) {
        List<Integer> found = new ArrayList<>();
        storage.scan(PlainMap.TRACK, selection)
                .forEach((tags, chunk) -> found.add((int) chunk.points().number(0)));
        return found.stream().sorted().toList();
    }

    private void compareSomeSelections() {
        for (int i = 0; i < 12; i++) {
            compare(selection(Stream.generate(this::condition).limit(1 + i % 3).toArray(Condition[]::new)));
        }
    }

    @Test
    void findsTheSameSeriesInMemoryAndInBlocks() {
        write(MANY);
        compareSomeSelections();
        storage.compact(PlainMap.TRACK);
        write(500);
        compareSomeSelections();
    }

    @Test
    void aFilterThatWasUsedBeforeFindsNewSeries() {
        Selection pod = selection(Condition.oneOf("pod", List.of("p1"), false));
        for (int count : List.of(1, 1, 100, 3000, 100)) {
            write(count);
            compare(pod);
        }
    }

    @Test
    void aSearchForOneSeriesReadsOneBlockAndTheValuesOfATagNone() {
        write(MANY);
        storage.compact(PlainMap.TRACK);
        assertThat(numbers(selection(Condition.oneOf("id", List.of("i5"), false))))
                .containsExactly(5);
        assertThat(blockReads).as("in the process that has written them").hasValue(0);

        storage = MemoryStore.chunksOn(counted);
        assertThat(numbers(selection(Condition.oneOf("id", List.of("i0"), false))))
                .containsExactly(0);

        blockReads.set(0);
        assertThat(numbers(selection(Condition.oneOf("id", List.of("i9999"), false))))
                .containsExactly(9999);
        assertThat(storage.list(PlainMap.TRACK, selection(), new Listing("pod")))
                .hasSize(100);
        assertThat(blockReads).as("its index and one page").hasValue(2);
    }

    @Test
    void listsTheValuesOfAllMetricsIfTheirSeriesAreEqualOrOnlySimilar() {
        Map<String, List<String>> metrics =
                Map.of("m", List.of("a", "bc"), "same", List.of("a", "bc"), "similar", List.of("ab", "c"));
        List<Track> tracks = metrics.keySet().stream().map(Track::pointsOf).toList();
        metrics.forEach((metric, pods) -> StoreException.await(storage.write(
                Track.pointsOf(metric),
                pods.stream()
                        .map(pod -> StoredPoint.read(metric, Tags.of(Map.of("pod", pod)), "", 1, Value.of(1)))
                        .toList())));

        for (String place : List.of("in memory", "in blocks")) {
            var listed = new Listed(new Listing("pod"));
            tracks.forEach(track -> storage.list(track, selection(), listed));
            assertThat(listed.found()).as(place).containsExactlyInAnyOrder("a", "bc", "ab", "c");
            tracks.forEach(storage::compact);
        }
    }

    @Test
    void deletedSeriesAreNotListed() {
        write(2);
        storage.compact(PlainMap.TRACK);
        storage.delete(PlainMap.TRACK, List.of(Deletion.between(written.get(1).text(), 0, 9)));

        assertThat(storage.list(PlainMap.TRACK, selection(), new Listing("pod")))
                .containsExactly("p0");
        assertThat(storage.list(PlainMap.TRACK, selection(), Listing.NAMES))
                .containsExactlyInAnyOrder(Listing.SOME_SERIES, "id", "pod");
    }
}
