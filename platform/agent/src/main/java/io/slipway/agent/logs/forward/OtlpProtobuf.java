package io.slipway.agent.logs.forward;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.slipway.agent.logs.forward.OtlpReceiver.Attribute;
import io.slipway.agent.logs.forward.OtlpReceiver.Export;
import io.slipway.agent.logs.forward.Receiver.Rejection;
import java.util.List;

/** OTLP's binary encoding. */
final class OtlpProtobuf {
    private OtlpProtobuf() {}

    static byte[] request(Export export) {
        var request = ExportLogsServiceRequest.newBuilder();
        for (var task : export.resourceLogs()) {
            var logs = request.addResourceLogsBuilder();
            logs.getResourceBuilder()
                    .addAllAttributes(attributes(task.resource().attributes()));
            for (var scope : task.scopeLogs()) {
                var lines = logs.addScopeLogsBuilder();
                scope.logRecords()
                        .forEach(line -> lines.addLogRecordsBuilder()
                                .setTimeUnixNano(Long.parseLong(line.timeUnixNano()))
                                .setBody(text(line.body().stringValue()))
                                .addAllAttributes(attributes(line.attributes())));
            }
        }
        return request.build().toByteArray();
    }

    /** Returns the field {@code partial_success} of a response; no lines if there is none. */
    static Rejection rejection(byte[] response) {
        try {
            var partial = ExportLogsServiceResponse.parseFrom(response).getPartialSuccess();
            return new Rejection(partial.getRejectedLogRecords(), partial.getErrorMessage());
        } catch (InvalidProtocolBufferException e) {
            return new Rejection(0, ""); // some servers respond with a text
        }
    }

    private static List<KeyValue> attributes(List<Attribute> attributes) {
        return attributes.stream()
                .map(one -> KeyValue.newBuilder()
                        .setKey(one.key())
                        .setValue(text(one.value().stringValue()))
                        .build())
                .toList();
    }

    private static AnyValue text(String value) {
        return AnyValue.newBuilder().setStringValue(value).build();
    }
}
