package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.definitions.file.Definition;
import java.util.List;

/** Package options given as {@code a.b=value}. Pure. */
final class OptionValues {
    private OptionValues() {}

    /** Adds options to {@code base}. A value that is valid JSON is taken as JSON, any other as text. */
    static Json with(Json base, List<String> pairs) {
        Json options = base;
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw CommandException.usage(
                        "'" + pair + "' is not an option; expected NAME=VALUE, such as node.count=3.");
            }
            Json value = value(Definition.intact(pair).substring(equals + 1));
            options = set(options, List.of(pair.substring(0, equals).split("\\.")), value);
        }
        return options;
    }

    private static Json set(Json object, List<String> path, Json value) {
        String name = path.get(0);
        return path.size() == 1
                ? object.with(name, value)
                : object.with(name, set(object.get(name), path.subList(1, path.size()), value));
    }

    private static Json value(String text) {
        try {
            return Json.parse(text);
        } catch (JsonException e) {
            return Json.of(text);
        }
    }
}
