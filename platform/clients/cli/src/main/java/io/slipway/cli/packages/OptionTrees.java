package io.slipway.cli.packages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.json.JsonException;

/** Converts the user's options for the parts that render packages. */
final class OptionTrees {
    private OptionTrees() {}

    /** @throws CommandException if the options are not an object */
    static ObjectNode of(Json options) {
        try {
            if (io.slipway.json.Json.parse(options.toString()) instanceof ObjectNode object) {
                return object;
            }
        } catch (JsonException e) {
            throw CommandException.usage("the options are not valid JSON: " + e.getMessage() + ".");
        }
        throw CommandException.usage("the options must be a JSON object, such as {\"node\": {\"count\": 3}}.");
    }
}
