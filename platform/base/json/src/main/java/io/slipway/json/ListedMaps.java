package io.slipway.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** See {@link JsonForms#listed}. */
record ListedMaps(Class<?> values, String keyField) {
    Module module() {
        return new SimpleModule()
                .setSerializerModifier(new BeanSerializerModifier() {
                    @Override
                    public JsonSerializer<?> modifyMapSerializer(
                            SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> usual) {
                        return type.getContentType().hasRawClass(values) ? writer() : usual;
                    }
                })
                .setDeserializerModifier(new BeanDeserializerModifier() {
                    @Override
                    public JsonDeserializer<?> modifyMapDeserializer(
                            DeserializationConfig config,
                            MapType type,
                            BeanDescription bean,
                            JsonDeserializer<?> usual) {
                        return type.getContentType().hasRawClass(values) ? reader(type) : usual;
                    }
                });
    }

    private JsonSerializer<Map<?, ?>> writer() {
        return new JsonSerializer<>() {
            @Override
            public void serialize(Map<?, ?> map, JsonGenerator out, SerializerProvider provider) throws IOException {
                ObjectMapper mapper = (ObjectMapper) out.getCodec();
                out.writeTree(Json.array(
                        map.entrySet(),
                        entry -> mapper.<ObjectNode>valueToTree(entry.getValue())
                                .put(keyField, entry.getKey().toString())));
            }
        };
    }

    private JsonDeserializer<Map<?, ?>> reader(MapType type) {
        return new JsonDeserializer<>() {
            @Override
            public Map<?, ?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
                Map<Object, Object> map = new TreeMap<>();
                for (JsonNode one : context.readValue(in, JsonNode[].class)) {
                    map.put(
                            context.readTreeAsValue(one.required(keyField), type.getKeyType()),
                            context.readTreeAsValue(one, values));
                }
                return map;
            }

            @Override
            public Map<?, ?> getEmptyValue(DeserializationContext context) {
                return new TreeMap<>();
            }
        };
    }
}
