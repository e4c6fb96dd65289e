package io.slipway.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.IOException;
import java.util.Optional;

/** An {@code Optional} as its content. Jackson's module for this is a jar that the locks of released packages lack. */
final class OptionalForm extends JsonDeserializer<Optional<?>> implements ContextualDeserializer {
    private final JavaType content;

    private OptionalForm(JavaType content) {
        this.content = content;
    }

    static Module module() {
        return new SimpleModule()
                .addDeserializer(Optional.class, new OptionalForm(TypeFactory.unknownType()))
                .addSerializer(new StdSerializer<Optional<?>>(Optional.class, false) {
                    @Override
                    public void serialize(Optional<?> value, JsonGenerator out, SerializerProvider provider)
                            throws IOException {
                        provider.defaultSerializeValue(value.orElse(null), out);
                    }

                    @Override
                    public boolean isEmpty(SerializerProvider provider, Optional<?> value) {
                        return value.isEmpty();
                    }
                });
    }

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
        return new OptionalForm(context.getContextualType().containedTypeOrUnknown(0));
    }

    @Override
    public Optional<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
        return Optional.of(context.readValue(in, content));
    }

    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
        return Optional.empty();
    }
}
