package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.JsonLayout;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A JSON object from the user: a file, {@code -} for standard input, or fields as {@code name=value}.
 *
 * @param json the object
 * @param layout the positions of its values, for error messages
 */
public record Definition(Json json, JsonLayout layout) {
    /** Reads a text. @throws CommandException (usage) if it cannot be read or is not text */
    public static SourceText text(Context context, String file) {
        try {
            return file.equals("-")
                    ? new TextReader().read("standard input", context.in())
                    : new TextReader().read(Path.of(file));
        } catch (TextException e) {
            throw CommandException.usage(e.getMessage() + ".");
        } catch (InvalidPathException e) {
            throw CommandException.usage("'" + EscapedText.line(file)
                    + "' is not a valid file name here. For letters beyond ASCII, set LC_ALL=C.UTF-8.");
        }
    }

    /** @throws CommandException if it cannot be read or is not a JSON object, with the position of the error */
    public static Definition read(Context context, String file) {
        SourceText text = text(context, file);
        try {
            return of(context, text);
        } catch (TextException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    /**
     * Parses a definition and warns of duplicate names.
     *
     * @throws TextException if it is not a JSON object, with the position of the error
     */
    public static Definition of(Context context, SourceText text) {
        JsonLayout layout = JsonLayout.of(text);
        Json json;
        try {
            json = Json.parse(text.text());
        } catch (JsonException e) {
            throw text.wrong("invalid JSON: " + e.getMessage());
        }
        if (!json.isObject()) {
            throw text.wrong("expected a JSON object such as {\"id\": \"/hello\", ...}");
        }
        layout.repeats()
                .forEach(repeat ->
                        context.terminal().note("slipway: warning: " + text.name() + ": " + repeat.inWords() + "."));
        return new Definition(json, layout);
    }

    /**
     * The errors that the cluster found in the definition, with file and line.
     *
     * @param origin converts the path of a field in the request to its path in the file
     */
    public String refusal(ClientException refusal, UnaryOperator<String> origin) {
        StringBuilder text = new StringBuilder(String.valueOf(refusal.getMessage()));
        for (ClientException.Detail detail : refusal.details()) {
            String path = origin.apply(detail.path());
            String place = path.equals("/") ? "" : path + ": ";
            for (String error : detail.errors()) {
                text.append("\n  ")
                        .append(new TextException(layout.text().name(), layout.line(path), 0, place + error)
                                .getMessage());
            }
        }
        return text.toString();
    }

    /** Sends a request with the definition. What the cluster refuses is reported with the lines in the file. */
    public <T> T sent(Function<Json, T> request) {
        try {
            return request.apply(json);
        } catch (ClientException e) {
            throw e.details().isEmpty() ? e : new CommandException(refusal(e, UnaryOperator.identity()));
        }
    }

    /** Fields given as {@code name=value}. A value that is valid JSON is taken as JSON, any other as text. */
    static Json fields(List<String> pairs) {
        Json fields = Json.object();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw CommandException.usage("'" + pair + "' is not a change; expected NAME=VALUE, such as mem=512.");
            }
            fields = fields.with(pair.substring(0, equals), value(intact(pair).substring(equals + 1)));
        }
        return fields;
    }

    /**
     * Returns an argument or environment variable unchanged. Java replaces letters that the locale does not have.
     *
     * @throws CommandException (usage) if letters were replaced
     */
    public static String intact(String given) {
        if (given.indexOf('\uFFFD') >= 0) {
            throw CommandException.usage("'" + EscapedText.line(given)
                    + "' has characters that the locale cannot encode. Set LC_ALL=C.UTF-8.");
        }
        return given;
    }

    private static Json value(String text) {
        try {
            return Json.parse(text);
        } catch (JsonException e) {
            return Json.of(text);
        }
    }
}
