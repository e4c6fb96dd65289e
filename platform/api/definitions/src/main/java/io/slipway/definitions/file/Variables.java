package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonValues;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.runtime.text.Characters;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.JsonSource;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the values of variables. Pure. */
public final class Variables {
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    private static final Pattern NOTED = Pattern.compile("\\s#");

    private Variables() {}

    /**
     * Values from the command line.
     *
     * @param given {@code name=value}, or {@code name} to use the environment variable with this name
     * @throws DeployException (invalid) with all errors
     */
    public static Map<String, String> ofOptions(List<String> given, Map<String, String> environment) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> wrong = new ArrayList<>();
        for (String one : given) {
            int equals = one.indexOf('=');
            String name = equals < 0 ? one : one.substring(0, equals);
            String value = equals < 0 ? environment.get(name) : one.substring(equals + 1);
            if (name.isEmpty()) {
                wrong.add("--var '" + one + "' has no name; expected name=value");
            } else if (value == null) {
                wrong.add(
                        "--var " + name + ": there is no environment variable with this name; use " + name + "=value");
            } else {
                values.put(name, Definition.intact(value));
            }
        }
        if (!wrong.isEmpty()) {
            throw DeployException.invalid(String.join("\n", wrong) + ".");
        }
        return values;
    }

    /**
     * Values from a file: a JSON object, or lines {@code name=value}, with comment lines that begin with {@code #}.
     *
     * @param warnings gets a sentence for each probable mistake
     * @throws DeployException (invalid) with the line of the error
     */
    public static Map<String, String> ofFile(SourceText text, Consumer<String> warnings) {
        try {
            boolean json =
                    text.text().stripLeading().startsWith("{") || text.name().endsWith(".json");
            return json ? ofJson(text, warnings) : ofLines(text, warnings);
        } catch (TextException e) {
            throw DeployException.invalid(e.getMessage() + ".");
        }
    }

    private static Map<String, String> ofJson(SourceText text, Consumer<String> warnings) {
        JsonSource source = JsonSource.parse(text);
        source.duplicates().forEach(duplicate -> warnings.accept(text.name() + ": " + duplicate.inWords()));
        Map<String, String> values = new LinkedHashMap<>();
        JsonValues.of(source.value()).fields().forEach((key, value) -> {
            if (value.equals(Json.NULL)) {
                warnings.accept(
                        text.name() + ": " + EscapedText.line(key) + " is null, which is inserted as the word null");
            }
            values.put(key, value.text(value.toString()));
        });
        return values;
    }

    private static Map<String, String> ofLines(SourceText text, Consumer<String> warnings) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> lines = text.lines();
        for (int i = 0; i < lines.size(); i++) {
            String line = Characters.strip(lines.get(i));
            int equals = line.indexOf('=');
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (equals <= 0) {
                throw new TextException(text.name(), i + 1, 0, "expected name=value, or a comment that begins with #");
            }
            String name = Characters.strip(line.substring(0, equals)).replaceFirst("^export\\s+", "");
            String value = Characters.strip(line.substring(equals + 1));
            String place = text.name() + ":" + (i + 1) + ": " + EscapedText.line(name);
            if (QUOTED.matcher(value).matches()) {
                warnings.accept(place + ": the quotes are part of the value; remove them if they are not meant");
            }
            if (NOTED.matcher(value).find()) {
                warnings.accept(place + ": the text after # is part of the value; comments need a line of their own");
            }
            if (values.put(name, value) != null) {
                warnings.accept(place + " is set more than once; the last value is used");
            }
        }
        return values;
    }

    /** Those of a build, of files, and given ones. The later take precedence. */
    public static Map<String, String> all(
            Submitter from, BuildInfo build, List<Path> files, Map<String, String> given) {
        Map<String, String> values = new LinkedHashMap<>(build.variables());
        for (Path file : files) {
            values.putAll(ofFile(Definition.text(from, file.toString()), warning -> from.warn(warning + ".")));
        }
        values.putAll(given);
        return values;
    }
}
