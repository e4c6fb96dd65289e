package io.slipway.pipeline.timeseries.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Matches the series that meet all of some conditions, each on one tag. The store finds them in its index, while it has
 * to test every series with any other predicate. Thread-safe.
 */
public record TagFilter(List<Condition> conditions) implements Predicate<Tags> {
    /**
     * A condition on one tag.
     *
     * @param listed all values that {@code values} accepts; null if they are not known
     * @param ifMissing whether a series without the tag meets it
     */
    public record Condition(String tag, @Nullable Set<String> listed, Predicate<String> values, boolean ifMissing) {
        private static final int MAX_REMEMBERED = 20_000;

        /** The tag has one of some values. */
        public static Condition oneOf(String tag, Collection<String> values, boolean ifMissing) {
            Set<String> listed = Set.copyOf(values);
            return new Condition(tag, listed, listed::contains, ifMissing);
        }

        /** The tag's value passes a test. Its results are remembered, because each value is in many indexes. */
        public static Condition matching(String tag, Predicate<String> test, boolean ifMissing) {
            Map<String, Boolean> results = new ConcurrentHashMap<>();
            Predicate<String> remembering = value -> {
                Boolean known = results.get(value);
                boolean result = known == null ? test.test(value) : known;
                if (known == null && results.size() < MAX_REMEMBERED) {
                    results.put(value, result);
                }
                return result;
            };
            return new Condition(tag, null, remembering, ifMissing);
        }

        private boolean accepts(@Nullable String value) {
            return value == null ? ifMissing : values.test(value);
        }
    }

    public TagFilter {
        conditions = List.copyOf(conditions);
    }

    /** Each tag has one of its values, or is missing if {@code ifMissing}. */
    public static TagFilter oneOf(Map<String, ? extends Collection<String>> tags, boolean ifMissing) {
        return new TagFilter(tags.entrySet().stream()
                .map(tag -> Condition.oneOf(tag.getKey(), tag.getValue(), ifMissing))
                .toList());
    }

    @Override
    public boolean test(Tags tags) {
        return conditions.stream().allMatch(one -> one.accepts(tags.get(one.tag)));
    }
}
