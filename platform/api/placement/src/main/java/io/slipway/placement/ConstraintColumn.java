package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An index of the offers by their value for one constraint field. */
final class ConstraintColumn {
    private final int size;
    private final Map<String, int[]> offers = new HashMap<>();
    private final int[] without;

    ConstraintColumn(String name, List<OfferCapacity> all) {
        size = all.size();
        Map<String, Gathered> gathered = new HashMap<>();
        Gathered none = new Gathered();
        for (int offer = 0; offer < size; offer++) {
            Optional<String> value = Constraints.value(name, all.get(offer).node());
            (value.isEmpty() ? none : gathered.computeIfAbsent(value.get(), unused -> new Gathered())).add(offer);
        }
        gathered.forEach((value, some) -> offers.put(value, some.toArray()));
        without = none.toArray();
    }

    Set<String> values() {
        return offers.keySet();
    }

    /** The offers with one of its {@link #values}; for null those without the attribute. */
    int[] offers(@Nullable String value) {
        return value == null ? without : Objects.requireNonNull(offers.get(value));
    }

    /** The offers that satisfy {@code constraint}. */
    Bits allowed(Constraint constraint, ValueCounts others, int instances) {
        Bits allowed = new Bits(size);
        offers.forEach((value, some) -> mark(allowed, some, isAllowed(constraint, value, others, instances)));
        mark(allowed, without, isAllowed(constraint, null, others, instances));
        return allowed;
    }

    /** Updates {@code allowed} for the offers with one value. */
    void refresh(Bits allowed, Constraint constraint, String value, ValueCounts others, int instances) {
        int[] some = offers.get(value);
        if (some != null) {
            mark(allowed, some, isAllowed(constraint, value, others, instances));
        }
    }

    private static boolean isAllowed(Constraint constraint, @Nullable String value, ValueCounts others, int instances) {
        return Constraints.broken(constraint, value, others, instances).isEmpty();
    }

    private static void mark(Bits bits, int[] offers, boolean member) {
        for (int offer : offers) {
            bits.set(offer, member);
        }
    }

    /** A growing list of numbers. Most fields have few values with many offers each, or one offer for each value. */
    private static final class Gathered {
        private int[] numbers = new int[1];
        private int count;

        void add(int number) {
            numbers = count == numbers.length ? Arrays.copyOf(numbers, 2 * count) : numbers;
            numbers[count++] = number;
        }

        int[] toArray() {
            return Arrays.copyOf(numbers, count);
        }
    }
}
