package io.slipway.packages.options;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers that a release has joined, such as the memory of two apps that became one. The top of its schema says
 * {@code "mergedOptions": {"query.mem": {"sum": ["sink.mem"]}}}, or has {@code max} in place of {@code sum}. Pure.
 */
public final class MergedOptions {
    /** The keyword in the schema. */
    static final String KEYWORD = "mergedOptions";

    private MergedOptions() {}

    /**
     * The options for an update. If the user has set one of some joined options, the one that is left gets their
     * result, for which the others count with their earlier defaults.
     *
     * @param before the schema of the installed release
     * @param sent those of the request. They stay as they are, so one that is gone is refused
     */
    public static ObjectNode carryOver(
            ObjectNode before, JsonNode after, ObjectNode options, @Nullable ObjectNode sent) {
        ObjectNode merged = options.deepCopy();
        JsonNode earlier = Merging.deep(Merging.defaults(before), options);
        after.path(KEYWORD).forEachEntry((name, rule) -> {
            JsonPointer left = pointer(name);
            List<JsonPointer> gone = rule.path(rule.has("max") ? "max" : "sum")
                    .valueStream()
                    .map(one -> pointer(one.asText()))
                    .filter(one -> earlier.at(one).isNumber() && !isSet(sent, one))
                    .toList();
            List<JsonPointer> all =
                    Stream.concat(Stream.of(left), gone.stream()).toList();
            if (!gone.isEmpty() && !isSet(sent, left) && all.stream().anyMatch(one -> isSet(options, one))) {
                BigDecimal result = all.stream()
                        .map(one -> earlier.at(one).decimalValue())
                        .reduce(BigDecimal.ZERO, rule.has("max") ? BigDecimal::max : BigDecimal::add);
                merged.withObject(left.head())
                        .set(left.last().getMatchingProperty(), Json.parse(result.toPlainString()));
            }
            gone.forEach(one -> remove(merged, one));
        });
        return merged;
    }

    private static JsonPointer pointer(String name) {
        return JsonPointer.compile("/" + name.replace('.', '/'));
    }

    private static boolean isSet(@Nullable JsonNode options, JsonPointer option) {
        return options != null && !options.at(option).isMissingNode();
    }

    /** An empty section goes too, because the release may not have it. */
    private static void remove(ObjectNode options, JsonPointer option) {
        if (!option.matches() && options.at(option.head()) instanceof ObjectNode section) {
            section.remove(option.last().getMatchingProperty());
            if (section.isEmpty()) {
                remove(options, option.head());
            }
        }
    }
}
