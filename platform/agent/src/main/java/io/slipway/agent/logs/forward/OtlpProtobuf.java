package io.slipway.agent.logs.forward;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.slipway.agent.logs.forward.OtlpReceiver.Attribute;
import io.slipway.agent.logs.forward.OtlpReceiver.Export;
import io.slipway.agent.logs.forward.OtlpReceiver.LogRecord;
import io.slipway.agent.logs.forward.OtlpReceiver.ResourceLogs;
import io.slipway.agent.logs.forward.Receiver.Rejection;
import java.util.List;
import java.util.function.Function;

/** OTLP's binary encoding. The numbers are those of the fields in its {@code logs_service.proto} and its imports. */
final class OtlpProtobuf {
    private OtlpProtobuf() {}

    static byte[] request(Export export) {
        return each(1, export.resourceLogs(), OtlpProtobuf::ofTask).toByteArray();
    }

    /** The field {@code partial_success} of a response; no lines if there is none. */
    static Rejection rejection(byte[] response) {
        try {
            UnknownFieldSet partial = UnknownFieldSet.parseFrom(content(UnknownFieldSet.parseFrom(response), 1));
            return new Rejection(
                    partial.getField(1).getVarintList().stream().findFirst().orElse(0L),
                    content(partial, 2).toStringUtf8());
        } catch (InvalidProtocolBufferException e) {
            return new Rejection(0, ""); // some servers answer with a text
        }
    }

    private static ByteString content(UnknownFieldSet message, int number) {
        return ByteString.copyFrom(message.getField(number).getLengthDelimitedList());
    }

    private static ByteString ofTask(ResourceLogs task) {
        return field(1, each(1, task.resource().attributes(), OtlpProtobuf::attribute))
                .concat(each(2, task.scopeLogs(), scope -> each(2, scope.logRecords(), OtlpProtobuf::line)));
    }

    private static ByteString line(LogRecord line) {
        return field(1, Field.newBuilder().addFixed64(Long.parseLong(line.timeUnixNano())))
                .concat(field(5, text(1, line.body().stringValue())))
                .concat(each(6, line.attributes(), OtlpProtobuf::attribute));
    }

    private static ByteString attribute(Attribute attribute) {
        return text(1, attribute.key())
                .concat(field(2, text(1, attribute.value().stringValue())));
    }

    private static <T> ByteString each(int number, List<T> values, Function<T, ByteString> encoding) {
        Field.Builder field = Field.newBuilder();
        values.stream().map(encoding).forEach(field::addLengthDelimited);
        return field(number, field);
    }

    private static ByteString text(int number, String value) {
        return field(number, ByteString.copyFromUtf8(value));
    }

    private static ByteString field(int number, ByteString content) {
        return field(number, Field.newBuilder().addLengthDelimited(content));
    }

    private static ByteString field(int number, Field.Builder field) {
        return UnknownFieldSet.newBuilder()
                .addField(number, field.build())
                .build()
                .toByteString();
    }
}
