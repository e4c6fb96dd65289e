package io.slipway.client.json;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts what the readers of JSON and YAML files return into {@link Json}. */
public final class JsonValues {
    private JsonValues() {}

    /** @param value consists of maps, lists, strings, {@code BigDecimal}s, booleans and nulls */
    public static Json of(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Json> fields = new LinkedHashMap<>();
            map.forEach((name, field) -> fields.put(String.valueOf(name), of(field)));
            return Json.object(fields);
        } else if (value instanceof List<?> list) {
            return Json.array(list.stream().map(JsonValues::of).toList());
        } else if (value instanceof BigDecimal number) {
            return Json.of(number);
        } else if (value instanceof Boolean flag) {
            return Json.of(flag);
        }
        return value == null ? Json.NULL : Json.of((String) value);
    }
}
