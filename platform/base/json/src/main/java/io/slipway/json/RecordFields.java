package io.slipway.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields that records have in JSON, and those in a request that its record lacks. */
public final class RecordFields {
    private static final ClassValue<Map<String, RecordComponent>> BY_RECORD = new ClassValue<>() {
        @Override
        protected Map<String, RecordComponent> computeValue(Class<?> record) {
            return read(record);
        }
    };

    /** @param known the fields of the object that it is in */
    public record Unknown(String name, List<String> known) {
        /** The reason for refusing it. */
        public String inWords() {
            return "field '" + name + "' is unknown; expected some of " + known;
        }
    }

    private RecordFields() {}

    /** The components of a record by their names in JSON, with those of unwrapped components. */
    public static Map<String, RecordComponent> of(Class<?> record) {
        return BY_RECORD.get(record);
    }

    private static Map<String, RecordComponent> read(Class<?> record) {
        Map<String, RecordComponent> fields = new LinkedHashMap<>();
        for (RecordComponent component : record.getRecordComponents()) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                fields.putAll(read(component.getType()));
            } else if (!component.getAccessor().isAnnotationPresent(JsonIgnore.class)) {
                fields.put(
                        renamed == null || renamed.value().isEmpty() ? component.getName() : renamed.value(),
                        component);
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    /** The unknown fields of the object itself. */
    public static Stream<Unknown> unknownAtTop(JsonNode json, Class<?> record) {
        List<String> known = List.copyOf(of(record).keySet());
        return json.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !known.contains(name))
                .map(name -> new Unknown(name, known));
    }

    /** The unknown fields at any depth. */
    public static Stream<Unknown> unknown(JsonNode json, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return (generic.getRawType().equals(Optional.class) ? Stream.of(json) : json.valueStream())
                    .flatMap(value -> unknown(value, arguments[arguments.length - 1]));
        }
        if (!json.isObject() || !(type instanceof Class<?> record) || !record.isRecord()) {
            return Stream.empty();
        }
        return Stream.concat(
                unknownAtTop(json, record),
                of(record).entrySet().stream()
                        .flatMap(field -> unknown(
                                json.path(field.getKey()), field.getValue().getGenericType())));
    }
}
