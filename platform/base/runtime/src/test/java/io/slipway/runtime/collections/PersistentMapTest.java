package io.slipway.runtime.collections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentMapTest {
    private static final int KEYS = 300;

    /** Each state is kept, and looked at again after all changes. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void behavesLikeATreeMapAndNeverChanges(long seed) {
        Random random = new Random(seed);
        TreeMap<Integer, String> expected = new TreeMap<>();
        PersistentMap<Integer, String> map = PersistentMap.of();
        List<PersistentMap<Integer, String>> maps = new ArrayList<>();
        List<TreeMap<Integer, String>> copies = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            int key = random.nextInt(KEYS);
            if (random.nextInt(i < 1_000 ? 3 : 2) == 0) {
                expected.remove(key);
                map = map.without(key);
            } else {
                expected.put(key, "value " + i);
                map = map.with(key, "value " + i);
            }
            if (i % 50 == 0) {
                maps.add(map);
                copies.add(new TreeMap<>(expected));
            }
        }
        for (int i = 0; i < maps.size(); i++) {
            same(maps.get(i), copies.get(i), random);
            changes(maps.get(i), maps.get(random.nextInt(maps.size())));
        }
    }

    private static void same(PersistentMap<Integer, String> map, TreeMap<Integer, String> expected, Random random) {
        assertThat(new ArrayList<>(map.entrySet())).isEqualTo(new ArrayList<>(expected.entrySet()));
        assertThat(map).hasSize(expected.size()).isEqualTo(expected).isEqualTo(PersistentMap.copyOf(expected));
        assertThat(map.hashCode()).isEqualTo(expected.hashCode());
        if (!expected.isEmpty()) {
            assertThat(map.firstKey()).isEqualTo(expected.firstKey());
            assertThat(map.lastKey()).isEqualTo(expected.lastKey());
        }
        for (int i = 0; i < 20; i++) {
            int from = random.nextInt(KEYS);
            int to = from + random.nextInt(KEYS);
            assertThat(map.subMap(from, to)).isEqualTo(expected.subMap(from, to));
            assertThat(map.headMap(to)).isEqualTo(expected.headMap(to));
            assertThat(map.tailMap(from)).isEqualTo(expected.tailMap(from));
            assertThat(map.get(from)).isEqualTo(expected.get(from));
        }
    }

    private static void changes(PersistentMap<Integer, String> from, PersistentMap<Integer, String> to) {
        TreeMap<Integer, String> made = new TreeMap<>(from);
        List<Integer> keys = new ArrayList<>();
        from.changesTo(to, (key, before, after) -> {
            keys.add(key);
            assertThat(before).isNotEqualTo(after).isEqualTo(made.get(key));
            if (after == null) {
                made.remove(key);
            } else {
                made.put(key, after);
            }
        });
        assertThat(made).isEqualTo(to);
        assertThat(keys).isSorted().doesNotHaveDuplicates();
    }

    /** An ordered comparison would look at each of the keys. */
    @Test
    void skipsSharedPartsInAComparison() {
        TreeMap<Counted, String> many = new TreeMap<>();
        for (int i = 0; i < 100_000; i++) {
            many.put(new Counted(i), "same");
        }
        PersistentMap<Counted, String> before = PersistentMap.copyOf(many);
        Counted.compared = 0;

        PersistentMap<Counted, String> after = before.with(new Counted(77_777), "other")
                .without(new Counted(5))
                .with(new Counted(200_000), "new");
        List<Integer> changed = new ArrayList<>();
        before.changesTo(after, (key, was, is) -> changed.add(key.number));

        assertThat(changed).containsExactly(5, 77_777, 200_000);
        assertThat(Counted.compared).isLessThan(5_000);
    }

    private record Counted(int number) implements Comparable<Counted> {
        private static int compared;

        @Override
        public int compareTo(Counted other) {
            compared++;
            return Integer.compare(number, other.number);
        }
    }

    @Test
    void staysTheSameWhenNothingChanges() {
        PersistentMap<String, Integer> map = PersistentMap.copyOf(Map.of("a", 1, "b", 2));
        assertThat(map.with("a", map.get("a"))).isSameAs(map);
        assertThat(map.without("c")).isSameAs(map);
        assertThat(PersistentMap.copyOf(map)).isSameAs(map);
        assertThat(map.get(null)).isNull();
        assertThatThrownBy(() -> map.put("a", 3)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> PersistentMap.<String, String>of().firstKey())
                .isInstanceOf(NoSuchElementException.class);
    }
}
