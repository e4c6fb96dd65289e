package io.slipway.mesoswire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.slipway.json.Json;
import java.util.Base64;
import java.util.List;

/** Converts protobuf to the JSON of Mesos: fields and enums by name, bytes in Base64, maps as objects. */
final class FromProtobuf {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Parsed, a body can take a hundred times its size. Mesos' messages are far smaller than this. */
    private static final int MAX_BYTES = 4 << 20;

    private FromProtobuf() {}

    /** @throws Refusal 400 if the bytes are no such message, 413 if they are too many */
    static JsonNode read(Descriptor type, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new Refusal(
                    413, "The protobuf body has " + bytes.length + " bytes; at most " + MAX_BYTES + " are accepted");
        }
        try {
            return object(DynamicMessage.parseFrom(type, bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new Refusal(400, "Failed to parse body into " + type.getFullName() + " protobuf: " + e.getMessage());
        }
    }

    private static ObjectNode object(Message message) {
        ObjectNode object = NODES.objectNode();
        message.getAllFields().forEach((field, value) -> object.set(field.getName(), field(field, value)));
        return object;
    }

    private static JsonNode field(FieldDescriptor field, Object value) {
        if (!(value instanceof List<?> elements)) {
            return single(field, value);
        }
        if (!field.isMapField()) {
            return Json.array(elements, element -> single(field, element));
        }
        ObjectNode map = NODES.objectNode();
        for (Object element : elements) {
            JsonNode entry = single(field, element);
            map.set(entry.path("key").asText(), entry.has("value") ? entry.get("value") : NODES.objectNode());
        }
        return map;
    }

    private static JsonNode single(FieldDescriptor field, Object value) {
        return switch (field.getJavaType()) {
            case MESSAGE -> object((Message) value);
            case ENUM -> NODES.textNode(((EnumValueDescriptor) value).getName());
            case STRING -> NODES.textNode((String) value);
            case BYTE_STRING -> NODES.textNode(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
            case BOOLEAN -> NODES.booleanNode((Boolean) value);
            case INT ->
                field.getType() == FieldDescriptor.Type.UINT32 && (Integer) value < 0
                        ? NODES.numberNode(Integer.toUnsignedLong((Integer) value))
                        : NODES.numberNode((Integer) value);
            case LONG -> NODES.numberNode((Long) value);
            case FLOAT, DOUBLE -> number(((Number) value).doubleValue());
        };
    }

    private static JsonNode number(double value) {
        return Double.isFinite(value) ? NODES.numberNode(value) : NODES.textNode(Double.toString(value));
    }
}
