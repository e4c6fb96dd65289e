package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with the settings of a connector. */
final class ConnectorSettings {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Settings as a properties file, or as the JSON of Connect's REST API; - for standard input.")
    private String file = "";

    @Option(
            names = "--config",
            paramLabel = "NAME=VALUE",
            description = "One setting. An empty value removes it. Can be repeated.")
    private Map<String, String> config = new LinkedHashMap<>();

    /** Standard input can be read only once, and a request may be repeated. */
    private @Nullable String text;

    /** @param present count unless there is a file */
    Map<String, String> over(Map<String, String> present, Context context) {
        if (file.isEmpty() && config.isEmpty()) {
            throw CommandException.usage("name the settings with -f FILE or --config NAME=VALUE.");
        }
        Map<String, String> all = new TreeMap<>(file.isEmpty() ? present : read(context));
        config.forEach((name, value) -> all.compute(name, (same, old) -> value.isEmpty() ? null : value));
        all.forEach((name, value) -> {
            if (name.matches("(?i).*(password|secret|secret.*key|jaas.config)")
                    && !value.isEmpty()
                    && !value.contains("${")) {
                context.terminal()
                        .note("Warning: Kafka stores " + name + " as it is, and viewers of the service can read it."
                                + " Write ${secret:SERVICE/NAME} instead.");
            }
        });
        return all;
    }

    private Map<String, String> read(Context context) {
        Map<String, String> all = new TreeMap<>();
        try {
            if (text == null) {
                text = (file.equals("-")
                                ? new TextReader().read("standard input", context.in())
                                : new TextReader().read(file, Files.readAllBytes(Path.of(file))))
                        .text();
            }
            if (text.strip().startsWith("{")) {
                Json json = Json.parse(text);
                (json.get("config").isObject() ? json.get("config") : json)
                        .fields()
                        .forEach((name, value) -> all.put(name, plain(name, value)));
            } else {
                Properties properties = new Properties();
                properties.load(new StringReader(text));
                properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
            }
        } catch (TextException e) {
            throw new CommandException(e.getMessage() + ".");
        } catch (NoSuchFileException e) {
            throw new CommandException("there is no file '" + file + "'.");
        } catch (IOException | JsonException | IllegalArgumentException e) {
            throw new CommandException("cannot read '" + file + "': " + e.getMessage() + ".");
        }
        return all;
    }

    private static String plain(String name, Json value) {
        if (value.isArray() || value.isObject() || value.equals(Json.NULL)) {
            throw new IllegalArgumentException(
                    name + " must be a text or a number; separate the items of a list by commas");
        }
        return value.text(value.toString());
    }
}
