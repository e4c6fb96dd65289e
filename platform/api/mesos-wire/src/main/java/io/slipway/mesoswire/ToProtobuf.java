package io.slipway.mesoswire;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.slipway.json.Json;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** The reverse of {@link FromProtobuf}. Fields and enum values that Mesos does not have are left out. */
final class ToProtobuf {
    private ToProtobuf() {}

    static DynamicMessage message(Descriptor type, JsonNode json) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (Map.Entry<String, JsonNode> property : json.properties()) {
            FieldDescriptor field = type.findFieldByName(property.getKey());
            if (field != null && !property.getValue().isNull()) {
                set(message, field, property.getValue());
            }
        }
        return message.buildPartial();
    }

    private static void set(DynamicMessage.Builder message, FieldDescriptor field, JsonNode json) {
        if (field.isMapField()) {
            for (Map.Entry<String, JsonNode> entry : json.properties()) {
                JsonNode pair = Json.object().put("key", entry.getKey()).set("value", entry.getValue());
                message.addRepeatedField(field, message(field.getMessageType(), pair));
            }
        } else if (field.isRepeated()) {
            json.forEach(element -> single(field, element).ifPresent(value -> message.addRepeatedField(field, value)));
        } else {
            single(field, json).ifPresent(value -> message.setField(field, value));
        }
    }

    private static Optional<Object> single(FieldDescriptor field, JsonNode json) {
        return Optional.ofNullable(
                switch (field.getJavaType()) {
                    case MESSAGE -> message(field.getMessageType(), json);
                    case ENUM -> field.getEnumType().findValueByName(json.asText());
                    case STRING -> json.asText();
                    case BYTE_STRING -> ByteString.copyFrom(Base64.getDecoder().decode(json.asText()));
                    case BOOLEAN -> json.asBoolean();
                    case INT -> (int) json.asLong();
                    case LONG -> json.asLong();
                    case FLOAT -> (float) json.asDouble();
                    case DOUBLE -> json.isTextual() ? Double.parseDouble(json.asText()) : json.asDouble();
                });
    }
}
