package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Measures the text in a definition. Numbers do not count, so an app at the limit can still be scaled. */
public final class AppSize {
    /** The maximum number of characters. */
    public static final long MAX = 2 * 1024 * 1024;

    private AppSize() {}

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

    static long of(JsonNode json) {
        long size = json.isTextual() ? json.textValue().length() : 0;
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            size += field.getKey().length() + of(field.getValue());
        }
        for (JsonNode element : json.isArray() ? json : java.util.List.<JsonNode>of()) {
            size += of(element);
        }
        return size;
    }
}
