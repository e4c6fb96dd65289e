package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/** Writes numbers as Marathon does: whole numbers without a fraction. */
final class JsonNumbers {
    private JsonNumbers() {}

    static JsonNode node(double value) {
        boolean whole = value == Math.rint(value) && Math.abs(value) < 1e15;
        return whole ? JsonNodeFactory.instance.numberNode((long) value) : JsonNodeFactory.instance.numberNode(value);
    }

    static String text(double value) {
        return node(value).asText();
    }
}
