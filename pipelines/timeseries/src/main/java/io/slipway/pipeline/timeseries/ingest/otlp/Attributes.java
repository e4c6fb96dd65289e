package io.slipway.pipeline.timeseries.ingest.otlp;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns attributes into tags. Pure. */
final class Attributes {
    /** The Java agent sends them by default. They are long, and can hold passwords. */
    private static final Set<String> LEFT_OUT = Set.of("process.command_args", "process.command_line");

    private Attributes() {}

    /** An attribute replaces the tag of its name. An empty one is the same as none. */
    static Map<String, String> added(Map<String, String> tags, List<KeyValue> attributes) {
        var all = new TreeMap<>(tags);
        for (KeyValue attribute : attributes) {
            String text = text(attribute.getValue());
            if (!text.isEmpty() && !LEFT_OUT.contains(attribute.getKey())) {
                all.put(attribute.getKey(), text);
            }
        }
        return all;
    }

    private static String text(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case INT_VALUE -> Long.toString(value.getIntValue());
            case DOUBLE_VALUE -> Double.toString(value.getDoubleValue());
            case BYTES_VALUE ->
                Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray());
            case ARRAY_VALUE ->
                value.getArrayValue().getValuesList().stream()
                        .map(Attributes::text)
                        .collect(Collectors.joining(", ", "[", "]"));
            case KVLIST_VALUE ->
                added(Map.of(), value.getKvlistValue().getValuesList()).toString();
            case VALUE_NOT_SET -> "";
        };
    }
}
