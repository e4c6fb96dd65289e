package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Measures the text in a definition. Numbers do not count, so an app at the limit can still be scaled. */
public final class AppSize {
    /** The maximum number of characters. */
    public static final long MAX = 2 * 1024 * 1024;

    /** What each stored thing counts for a team's budget in addition to its text, so that their number is limited. */
    public static final long OVERHEAD = 4096;

    private AppSize() {}

    /**
     * Why a definition is too large. One that is above the limit already can still be changed if it does not grow.
     *
     * @param what its kind and id
     * @param before its size so far; 0 for a new one
     */
    public static Optional<String> problem(String what, LongSupplier before, long size) {
        return size > MAX && size > before.getAsLong()
                ? Optional.of(what + " has " + size
                        + " characters of text in its environment, labels and other fields; the limit is " + MAX
                        + ". Move large values to a file that the task fetches.")
                : Optional.empty();
    }

    /** The number of characters of a group itself, without its contents. */
    public static long of(Group group) {
        return group.id().toString().length()
                + group.dependencies().stream()
                        .mapToLong(id -> id.toString().length())
                        .sum();
    }

    /** The total number of characters of its names and values. */
    public static long of(AppDefinition app) {
        // Large fields are measured directly, the others in their JSON form.
        AppDefinition rest = app.with()
                .cmd(null)
                .env(Map.of())
                .labels(Map.of())
                .secrets(Map.of())
                .build();
        return length(app.cmd() == null ? "" : app.cmd())
                + of(app.env(), value -> value instanceof EnvValue.Text text ? length(text.value()) : 0)
                + of(app.labels(), AppSize::length)
                + of(app.secrets(), AppSize::length)
                + of(AppJson.write(rest));
    }

    private static long length(String text) {
        return text.length();
    }

    private static <V> long of(Map<String, V> map, ToLongFunction<V> value) {
        long size = 0;
        for (Map.Entry<String, V> entry : map.entrySet()) {
            size += entry.getKey().length() + value.applyAsLong(entry.getValue());
        }
        return size;
    }

    /** The total number of characters of the names and texts in a definition of any kind. */
    public static long of(JsonNode json) {
        long size = json.isTextual() ? json.textValue().length() : 0;
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            size += field.getKey().length() + of(field.getValue());
        }
        for (JsonNode element : json.isArray() ? json : java.util.List.<JsonNode>of()) {
            size += Math.max(1, of(element));
        }
        return size;
    }
}
