package io.slipway.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Converts between records and JSON. Each component is a field; annotations rename or flatten it. Thread-safe.
 *
 * <p>Null and an empty {@code Optional} are not written. A missing field is an error, unless its component is {@code
 * Nullable}, optional, primitive, a collection or a map. Unknown fields are ignored, because later versions add some.
 * Times and durations are in ISO 8601.
 */
public final class JsonCodec {
    /** For records that need no {@link JsonForms}. */
    public static final JsonCodec PLAIN = new JsonCodec();

    private final JsonMapper mapper;

    /** @param forms of types that are not written component by component, from {@link JsonForms} */
    public JsonCodec(Module... forms) {
        mapper = JsonMapper.builder()
                .annotationIntrospector(new MissingFields())
                .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .defaultPropertyInclusion(only(JsonInclude.Include.NON_NULL))
                .withConfigOverride(Optional.class, it -> it.setIncludeAsProperty(only(JsonInclude.Include.NON_EMPTY)))
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS, MapperFeature.IGNORE_DUPLICATE_MODULE_REGISTRATIONS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .addModule(OptionalForm.module())
                .addModule(JsonForms.text(Instant.class, Instant::parse))
                .addModule(JsonForms.text(Duration.class, Duration::parse))
                .addModules(forms)
                .build();
    }

    private static JsonInclude.Value only(JsonInclude.Include fields) {
        return JsonInclude.Value.construct(fields, JsonInclude.Include.ALWAYS);
    }

    /** Writes a record. */
    public ObjectNode tree(Object record) {
        return mapper.valueToTree(record);
    }

    /** Writes a record or a list as UTF-8. */
    public byte[] bytes(Object value) {
        try {
            return mapper.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value.getClass() + " as JSON", e);
        }
    }

    /** See {@link #read(JsonNode, Class)}. */
    public <T> T read(byte[] json, Class<T> type) {
        return read(Json.parse(json), type);
    }

    /** @throws JsonException with the path to what is missing, has the wrong type, or is refused by a constructor */
    public <T> T read(JsonNode json, Class<T> type) {
        if (json.isNull() || json.isMissingNode()) {
            throw new JsonException("", "it is missing");
        }
        try {
            return mapper.treeToValue(json, type);
        } catch (InvalidNullException e) {
            throw new JsonException(path(e), "it is missing");
        } catch (ValueInstantiationException e) {
            throw new JsonException(path(e), String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()));
        } catch (JsonProcessingException e) {
            throw new JsonException(e instanceof JsonMappingException at ? path(at) : "", e.getOriginalMessage());
        }
    }

    private static String path(JsonMappingException error) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : error.getPath()) {
            String field = step.getFieldName();
            path.append(field == null ? "[" + step.getIndex() + "]" : path.isEmpty() ? field : "." + field);
        }
        return path.toString();
    }
}
