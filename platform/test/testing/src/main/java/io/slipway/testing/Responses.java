package io.slipway.testing;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes the responses of fake servers, so that a test only writes the fields that it is about. */
public final class Responses {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Responses() {}

    /**
     * Adds an empty text, 0 or false for each field that the record requires and the JSON lacks, at any depth.
     *
     * @param json an object, or an array of them
     */
    public static String complete(String json, Class<? extends Record> type) {
        try {
            JsonNode tree = JSON.readTree(json);
            (tree.isArray() ? tree : List.of(tree)).forEach(one -> complete(one, type));
            return tree.toString();
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }

    private static void complete(JsonNode json, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type inner = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
            (generic.getRawType() == Optional.class ? List.of(json) : json).forEach(one -> complete(one, inner));
        } else if (json instanceof ObjectNode object && type instanceof Class<?> record && record.isRecord()) {
            for (RecordComponent component : record.getRecordComponents()) {
                Method accessor = component.getAccessor();
                JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
                String name = renamed == null ? component.getName() : renamed.value();
                boolean unwrapped = accessor.isAnnotationPresent(JsonUnwrapped.class);
                if (!unwrapped && !object.has(name) && isRequired(accessor)) {
                    object.set(name, JSON.valueToTree(neutral(component.getType())));
                }
                complete(unwrapped ? object : object.path(name), component.getGenericType());
            }
        }
    }

    private static boolean isRequired(Method accessor) {
        return accessor.getGenericReturnType() instanceof Class
                && Stream.of(accessor.getAnnotations())
                        .noneMatch(one -> one.annotationType().isAnnotationPresent(JacksonAnnotationsInside.class));
    }

    private static Object neutral(Class<?> type) {
        if (type.isPrimitive()) {
            return type == boolean.class ? (Object) false : (Object) 0;
        } else if (type.isEnum()) {
            return type.getEnumConstants()[0];
        }
        return type == String.class ? "" : type == Instant.class ? Instant.EPOCH.toString() : Map.of();
    }
}
