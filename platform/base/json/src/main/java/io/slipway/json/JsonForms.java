package io.slipway.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.LongNode;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Function;

/** Tells a {@link JsonCodec} how to write a type other than component by component. */
public final class JsonForms {
    /** Times as milliseconds since 1970. */
    public static final Module EPOCH_MILLIS =
            as(Instant.class, Long.class, Instant::toEpochMilli, Instant::ofEpochMilli);

    /** Whole numbers, which may also be sent as text. */
    public static final Module LONG_OR_TEXT =
            tree(Long.class, LongNode::valueOf, json -> JsonPart.root(json).whole());

    private JsonForms() {}

    /** A type as the result of its {@code toString}. */
    public static <T> Module text(Class<T> type, Function<String, T> read) {
        return as(type, String.class, Object::toString, read);
    }

    /** A type that has its own JSON, such as one of Mesos or Marathon. */
    public static <T> Module tree(Class<T> type, Function<T, JsonNode> write, Function<JsonNode, T> read) {
        return as(type, JsonNode.class, write, read);
    }

    /** A type as a value of another type. */
    public static <T, S> Module as(Class<T> type, Class<S> stored, Function<T, S> write, Function<S, T> read) {
        return new SimpleModule()
                .addSerializer(type, new JsonSerializer<T>() {
                    @Override
                    public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                        provider.defaultSerializeValue(write.apply(value), out);
                    }
                })
                .addDeserializer(type, new JsonDeserializer<T>() {
                    @Override
                    public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                        return read.apply(context.readValue(in, stored));
                    }
                });
    }

    /** Maps with values of a type as arrays of these values, each with its key in a field. They are read sorted. */
    public static Module listed(Class<?> values, String keyField) {
        return new ListedMaps(values, keyField).module();
    }
}
