package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The small forms that all messages share. */
final class CommonJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private CommonJson() {}

    /** Every object of the messages is created here: the checks of upgrades add a field to each of them. */
    static ObjectNode object() {
        return Json.object();
    }

    /** Mesos' ids: {@code {"value": "..."}}. */
    static ObjectNode id(Object id) {
        return object().put("value", id.toString());
    }

    /** Strings, sorted, so that equal values have equal JSON. */
    static ArrayNode sorted(Collection<String> values) {
        return Json.array(values.stream().sorted().toList(), NODES::textNode);
    }

    /** Reads what {@link #id} writes. */
    static <T> Function<JsonPart, T> id(Function<String, T> type) {
        return part -> {
            JsonPart value = part.get("value");
            return value.checked(() -> type.apply(value.text()));
        };
    }

    /** Reads what {@link #labels(Map)} writes. */
    static Map<String, String> labels(JsonPart part) {
        Map<String, String> labels = new TreeMap<>();
        for (JsonPart label : part.list("labels", found -> found)) {
            labels.put(label.get("key").text(), label.get("value", JsonPart::text, ""));
        }
        return labels;
    }

    /** Mesos' {@code Labels}, sorted by key. */
    static ObjectNode labels(Map<String, String> labels) {
        ObjectNode object = object();
        object.set(
                "labels",
                Json.array(
                        new TreeMap<>(labels).entrySet(),
                        label -> object().put("key", label.getKey()).put("value", label.getValue())));
        return object;
    }

    /** A whole number if possible, otherwise a decimal fraction. */
    static JsonNode thousandths(long milli) {
        return milli % 1000 == 0 ? NODES.numberNode(milli / 1000) : NODES.numberNode(milli / 1000.0);
    }

    static JsonNode seconds(Duration duration) {
        return duration.getNano() == 0
                ? NODES.numberNode(duration.getSeconds())
                : NODES.numberNode(BigDecimal.valueOf(duration.getNano(), 9)
                        .add(BigDecimal.valueOf(duration.getSeconds()))
                        .stripTrailingZeros());
    }

    /** Reads what {@link #nanoseconds(Duration)} writes. */
    static Duration nanoseconds(JsonPart part) {
        return Duration.ofNanos(part.get("nanoseconds").whole());
    }

    /** Mesos' {@code DurationInfo}. */
    static ObjectNode nanoseconds(Duration duration) {
        return object().put("nanoseconds", duration.toNanos());
    }

    static JsonNode epochSeconds(Instant time) {
        return NODES.numberNode(time.toEpochMilli() / 1000.0);
    }

    /** The field {@code agent_id} of an object. */
    static AgentId agentId(JsonPart holder) {
        return holder.get("agent_id").as(id(AgentId::new));
    }

    /** The field {@code data} of an object. */
    static Bytes data(JsonPart holder) {
        return holder.get("data", data -> Bytes.of(data.base64()), Bytes.NONE);
    }

    static void putData(ObjectNode holder, Bytes data) {
        if (!data.isEmpty()) {
            holder.put("data", data.base64());
        }
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
