package io.slipway.overview.list;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A row of a list. Creating it must be cheap, because each request creates all rows; only those of the page are
 * written.
 *
 * @param id unique in its list
 * @param status what the list can be filtered by; empty if the list has none
 * @param text what a search looks at, besides the id
 * @param columns the values to sort by, which are also written: numbers, texts and instants
 * @param details adds the other fields
 */
public record Row(String id, String status, String text, Map<String, Object> columns, Consumer<ObjectNode> details) {
    /** The row with all its fields. */
    public ObjectNode json() {
        ObjectNode json = Json.object().put("id", id).put("status", status);
        new TreeMap<>(columns).forEach((name, value) -> {
            if (value instanceof Double number) {
                json.put(name, number);
            } else if (value instanceof Number number) {
                json.put(name, number.longValue());
            } else {
                json.put(name, value.toString());
            }
        });
        details.accept(json);
        return json;
    }

    /** Whether the id or the text contains each of these lower-case words. */
    boolean matches(List<String> words) {
        if (words.isEmpty()) {
            return true;
        }
        String all = (id + " " + text).toLowerCase(Locale.ROOT);
        return words.stream().allMatch(all::contains);
    }
}
