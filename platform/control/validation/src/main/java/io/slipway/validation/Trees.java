package io.slipway.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.json.Json;
import java.util.Optional;

/** Converts between the JSON of the masters and that of definitions. */
final class Trees {
    private Trees() {}

    static Json value(Optional<JsonNode> tree) {
        return tree.map(node -> Json.parse(node.toString())).orElse(Json.MISSING);
    }

    static Optional<JsonNode> tree(Json value) {
        return value.isMissing() ? Optional.empty() : Optional.of(io.slipway.json.Json.parse(value.toString()));
    }
}
