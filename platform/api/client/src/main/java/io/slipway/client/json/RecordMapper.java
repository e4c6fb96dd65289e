package io.slipway.client.json;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between records and {@link Json}, with the same result as the servers' {@code JsonCodec}. Commands cannot
 * use that codec, because loading databind would slow down each start.
 *
 * <p>A missing field is an error, unless its component is an {@code Optional}, a list or a map, or is marked with
 * {@link OmitEmpty} or {@link MayBeMissing}. Unknown fields are ignored, because later versions add some.
 */
final class RecordMapper {
    private static final Map<Type, Object> EMPTY = Map.of(
            String.class,
            "",
            boolean.class,
            false,
            int.class,
            0,
            long.class,
            0L,
            double.class,
            0.0,
            Json.class,
            Json.MISSING);

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> record) {
            return shape(record);
        }
    };

    private record Shape(Constructor<?> constructor, List<Field> fields) {}

    private record Field(String name, Type type, Method accessor, boolean unwrapped, boolean rest, boolean omitEmpty) {}

    private RecordMapper() {}

    private static Shape shape(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        List<Field> fields = new ArrayList<>();
        for (RecordComponent component : components) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
            types[fields.size()] = component.getType();
            fields.add(new Field(
                    renamed == null ? component.getName() : renamed.value(),
                    component.getGenericType(),
                    accessor,
                    accessor.isAnnotationPresent(JsonUnwrapped.class),
                    accessor.isAnnotationPresent(JsonAnyGetter.class),
                    accessor.isAnnotationPresent(OmitEmpty.class) || record.isAnnotationPresent(OmitEmpty.class)));
        }
        try {
            Constructor<?> constructor = record.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return new Shape(constructor, fields);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record + " has no canonical constructor", e);
        }
    }

    /** @param name of the field, for errors */
    static @Nullable Object read(Json json, Type type, String name) {
        if (type == Json.class && !json.isMissing()) {
            return json;
        } else if (type instanceof ParameterizedType generic) {
            return container(json, generic, name);
        } else if (type == Number.class && json.equals(Json.NULL)) {
            return null; // a gap in a series
        }
        Optional<?> value = type instanceof Class<?> record && record.isRecord() && json.isObject()
                ? Optional.of(record(json, record))
                : scalar(json, type);
        if (value.isEmpty()) {
            throw wrong(json, name, ((Class<?>) type).getSimpleName());
        }
        return value.get();
    }

    private static Optional<?> scalar(Json json, Type type) {
        if (type == String.class) {
            return json.text();
        } else if (type == boolean.class || type == Boolean.class) {
            return json.flag();
        } else if (type == int.class || type == Integer.class) {
            return json.number().map(BigDecimal::intValue);
        } else if (type == long.class || type == Long.class) {
            return json.number().map(BigDecimal::longValue);
        } else if (type == double.class || type == Double.class) {
            return json.number().map(BigDecimal::doubleValue);
        } else if (type == BigDecimal.class || type == Number.class) {
            return json.number();
        }
        if (type instanceof Class<?> choice && choice.isEnum()) {
            return Stream.of(choice.getEnumConstants())
                    .filter(one -> Json.of(one.toString()).equals(json))
                    .findFirst();
        }
        try {
            return type == Instant.class ? json.text().map(Instant::parse) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Object container(Json json, ParameterizedType type, String name) {
        Type[] arguments = type.getActualTypeArguments();
        Type inner = arguments[arguments.length - 1];
        boolean absent = json.isMissing() || json.equals(Json.NULL);
        if (type.getRawType() == Optional.class) {
            return Optional.ofNullable(absent ? null : read(json, inner, name));
        } else if (type.getRawType() == List.class && (absent || json.isArray())) {
            List<@Nullable Object> items = new ArrayList<>();
            for (Json item : json.items()) {
                items.add(read(item, inner, name));
            }
            return Collections.unmodifiableList(items);
        } else if (type.getRawType() == Map.class && (absent || json.isObject())) {
            Map<String, @Nullable Object> entries = new LinkedHashMap<>();
            for (Map.Entry<String, Json> entry : json.fields().entrySet()) {
                entries.put(entry.getKey(), read(entry.getValue(), inner, name));
            }
            return Collections.unmodifiableMap(entries);
        }
        throw wrong(json, name, ((Class<?>) type.getRawType()).getSimpleName());
    }

    private static Object record(Json json, Class<?> record) {
        Shape shape = SHAPES.get(record);
        @Nullable Object[] values = new Object[shape.fields.size()];
        for (int i = 0; i < values.length; i++) {
            Field field = shape.fields.get(i);
            Json value = field.unwrapped ? json : field.rest ? rest(json, shape) : json.get(field.name);
            boolean omitted = (value.isMissing() || value.equals(Json.NULL))
                    && (field.omitEmpty || field.accessor.isAnnotationPresent(MayBeMissing.class));
            values[i] = omitted && EMPTY.containsKey(field.type)
                    ? EMPTY.get(field.type)
                    : read(value, field.type, field.name);
        }
        try {
            return shape.constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + record.getName(), e);
        }
    }

    private static Json rest(Json json, Shape shape) {
        Map<String, Json> rest = new LinkedHashMap<>(json.fields());
        shape.fields.forEach(field -> rest.remove(field.name));
        return Json.object(rest);
    }

    /** The message has no value, because that may be a secret. */
    private static JsonException wrong(Json json, String name, String expected) {
        String place = name.isEmpty() ? "the body" : "the field '" + name + "'";
        return new JsonException(place + (json.isMissing() ? " is missing" : " is not of the type " + expected), null);
    }

    static Json write(@Nullable Object value) {
        if (value == null) {
            return Json.NULL;
        } else if (value instanceof Json json) {
            return json;
        } else if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? Json.MISSING : write(optional.get());
        } else if (value instanceof Boolean flag) {
            return Json.of(flag.booleanValue());
        } else if (value instanceof Number) {
            return Json.of(new BigDecimal(value.toString()));
        } else if (value instanceof List<?> list) {
            return Json.array(list.stream().map(RecordMapper::write).toList());
        } else if (value instanceof String || value instanceof Instant || value instanceof Enum) {
            return Json.of(value.toString());
        }
        Map<String, Json> fields = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> fields.put((String) key, write(entry)));
        } else {
            SHAPES.get(value.getClass()).fields.forEach(field -> put(fields, field, value));
        }
        return Json.object(fields);
    }

    private static void put(Map<String, Json> fields, Field field, Object record) {
        Object value;
        try {
            value = field.accessor.invoke(record);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + field.accessor, e);
        }
        if (value == null) {
            return;
        }
        Json json = write(value);
        boolean empty = value.equals(EMPTY.get(field.type)) || value.equals(List.of()) || value.equals(Map.of());
        if (field.unwrapped || field.rest) {
            fields.putAll(json.fields());
        } else if (!json.isMissing() && !(field.omitEmpty && empty)) {
            fields.put(field.name, json);
        } else if (!field.omitEmpty && record.getClass().isAnnotationPresent(WriteNulls.class)) {
            fields.put(field.name, Json.NULL);
        }
    }
}
