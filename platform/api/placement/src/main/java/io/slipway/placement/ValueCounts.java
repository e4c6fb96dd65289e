package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The number of an app's instances for each value of one field. */
final class ValueCounts {
    private final String field;
    private final Map<String, Integer> counts = new HashMap<>();
    private final TreeMap<Integer, Integer> valuesByCount = new TreeMap<>();
    private @Nullable Node first;

    ValueCounts(String field, List<Node> placed) {
        this.field = field;
        placed.forEach(this::add);
    }

    /** The counts for all fields of {@code constraints}. */
    static Map<String, ValueCounts> of(List<Constraint> constraints, List<Node> placed) {
        Map<String, ValueCounts> valueCounts = new HashMap<>();
        constraints.forEach(
                constraint -> valueCounts.computeIfAbsent(constraint.field(), field -> new ValueCounts(field, placed)));
        return valueCounts;
    }

    void add(Node node) {
        if (first == null) {
            first = node;
        }
        Constraints.value(field, node).ifPresent(value -> {
            int count = counts.merge(value, 1, Integer::sum);
            valuesByCount.merge(count, 1, Integer::sum);
            if (count > 1) {
                valuesByCount.merge(count - 1, -1, (a, b) -> a + b == 0 ? null : Integer.valueOf(a + b));
            }
        });
    }

    int count(String value) {
        return counts.getOrDefault(value, 0);
    }

    /** The number of values with instances. */
    int values() {
        return counts.size();
    }

    /** The smallest count of all values with instances; 0 if there are none. */
    int least() {
        return valuesByCount.isEmpty() ? 0 : valuesByCount.firstKey();
    }

    /** The largest count; 0 if there are no instances. */
    int most() {
        return valuesByCount.isEmpty() ? 0 : valuesByCount.lastKey();
    }

    /** The number of values with more than {@code count} instances. */
    int valuesAbove(int count) {
        int sum = 0;
        for (int values : valuesByCount.tailMap(count, false).values()) {
            sum += values;
        }
        return sum;
    }

    /** The value at the first instance's node; empty if there is no instance or no value. */
    Optional<String> first() {
        return first == null ? Optional.empty() : Constraints.value(field, first);
    }
}
