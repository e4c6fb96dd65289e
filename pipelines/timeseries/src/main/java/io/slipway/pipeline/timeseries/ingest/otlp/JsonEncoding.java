package io.slipway.pipeline.timeseries.ingest.otlp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Optional;

/** Turns OTLP's JSON into protobuf, as a stream, because a tree needs ten times the memory of its text. Pure. */
final class JsonEncoding {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int BUFFER_BYTES = 64;

    private JsonEncoding() {}

    /** @throws IOException if it is no message of this type */
    static byte[] toProtobuf(byte[] json, Descriptor type) throws IOException {
        try (JsonParser in = JSON.createParser(json)) {
            in.nextToken();
            byte[] message = message(in, type);
            if (in.nextToken() != null) {
                throw new IOException("there is more after the first object, expected only one");
            }
            return message;
        }
    }

    /** Unknown fields are ignored, as the specification demands. */
    private static byte[] message(JsonParser in, Descriptor type) throws IOException {
        if (!in.isExpectedStartObjectToken()) {
            throw new IOException(type.getName() + " is '" + in.getText() + "', expected an object");
        }
        var bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            Optional<FieldDescriptor> field = type.getFields().stream()
                    .filter(one ->
                            one.getJsonName().equals(name) || one.getName().equals(name))
                    .findAny();
            if (in.nextToken() == JsonToken.VALUE_NULL || field.isEmpty()) {
                in.skipChildren();
            } else if (field.get().isRepeated() && in.isExpectedStartArrayToken()) {
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    write(in, field.get(), out);
                }
            } else {
                write(in, field.get(), out);
            }
        }
        out.flush();
        return bytes.toByteArray();
    }

    private static void write(JsonParser in, FieldDescriptor field, CodedOutputStream out) throws IOException {
        int number = field.getNumber();
        String text = in.getText();
        try {
            if (in.currentToken().isStructStart() && field.getType() != FieldDescriptor.Type.MESSAGE) {
                throw new IllegalArgumentException("no single value");
            }
            switch (field.getType()) {
                case MESSAGE -> out.writeByteArray(number, message(in, field.getMessageType()));
                case STRING -> out.writeString(number, text);
                case BYTES -> out.writeByteArray(number, in.getBinaryValue());
                case BOOL -> out.writeBool(number, in.getBooleanValue());
                case DOUBLE -> out.writeDouble(number, Double.parseDouble(text));
                case FIXED64, SFIXED64 -> out.writeFixed64(number, new BigDecimal(text).longValueExact());
                case SINT32 -> out.writeSInt32(number, Integer.parseInt(text));
                default -> out.writeInt64(number, Long.parseLong(text));
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IOException(
                    field.getJsonName() + " is '" + text + "', expected "
                            + (field.getType() == FieldDescriptor.Type.STRING ? "a text" : "a number"),
                    e);
        }
    }
}
