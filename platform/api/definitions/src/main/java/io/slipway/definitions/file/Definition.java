package io.slipway.definitions.file;

import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.client.json.JsonValues;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.JsonSource;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import io.slipway.yaml.YamlReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An object from the user: a file with JSON or YAML, {@code -} for standard input, or fields as {@code name=value}.
 *
 * @param json the object
 * @param places file and line for the path of a value, for error messages
 * @param names converts the path of a value to its path in the file; empty if the file has no such paths
 */
public record Definition(Json json, Function<String, String> places, UnaryOperator<String> names) {
    private static final Pattern YAML_START = Pattern.compile("---.*|%YAML .*|\\w[\\w.-]*:(\\s.*)?");

    /** As it is written. */
    public Definition(Json json, Function<String, String> places) {
        this(json, places, UnaryOperator.identity());
    }

    /** Reads a text. @throws DeployException (invalid) if it cannot be read or is not text */
    public static SourceText text(Submitter from, String file) {
        try {
            return file.equals("-")
                    ? new TextReader().read("standard input", from.in())
                    : new TextReader().read(Path.of(file));
        } catch (TextException e) {
            throw DeployException.invalid(e.getMessage() + ".");
        } catch (InvalidPathException e) {
            throw DeployException.invalid("'" + EscapedText.line(file)
                    + "' is not a valid file name here. For letters beyond ASCII, set LC_ALL=C.UTF-8.");
        }
    }

    /** @throws DeployException if it cannot be read or is not a JSON object, with the position of the error */
    public static Definition read(Submitter from, String file) {
        return read(from, file, Definition::ofYaml).withFilesBeside(file);
    }

    /** With the content of the local files that it names. @throws DeployException if one cannot be read */
    public Definition withFilesBeside(String file) {
        return withFiles(LocalFiles.beside(Path.of(file)));
    }

    /** The same with files from another source. */
    public Definition withFiles(LocalFiles.Source source) {
        return new Definition(new LocalFiles(source, places).include(json, ""), places);
    }

    /**
     * Reads a text with variables.
     *
     * @param name of the file in messages
     * @throws DeployException if it cannot be read, or a variable has no value
     */
    public static Definition filled(Submitter from, SourceText text, String name, Map<String, String> values) {
        try {
            if (isYaml(text)) {
                Set<String> missing = new TreeSet<>();
                Yaml filled = Template.fill(YamlReader.read(text), values, missing);
                requireValues(name, missing, values.keySet());
                return ofYaml(filled);
            }
            Template.Filled filled = Template.fill(text.text(), values);
            requireValues(name, filled.missing(), values.keySet());
            return of(new SourceText(text.name(), filled.text()));
        } catch (TextException e) {
            throw DeployException.invalid(e.getMessage() + ".")
                    .with(List.of(Finding.parse(text.name(), true, String.valueOf(e.getMessage()))));
        }
    }

    private static void requireValues(String name, Collection<String> missing, Set<String> set) {
        if (!missing.isEmpty()) {
            throw DeployException.invalid(name + " has variables without a value: " + String.join(", ", missing)
                    + ".\nSet them with --var NAME=VALUE or --var-file"
                    + (set.isEmpty() ? "" : " (set are " + String.join(", ", set) + ")")
                    + "; $${NAME} is left for the shell of the task.");
        }
    }

    /** A mistake in it, as an error. */
    public Finding finding(Fault fault) {
        String path = fault.path().toString();
        return Finding.at(places.apply(path), fault.code(), names.apply(path), fault.inWords());
    }

    /** Its translation, whose values keep the lines of this file. */
    public Definition as(TranslatedDefinition translated) {
        return new Definition(translated.json(), path -> places.apply(translated.origin(path)), translated::origin);
    }

    /** Reads the options of a package, whose fields have other types than those of workloads. */
    public static Definition readOptions(Submitter from, String file) {
        return read(from, file, yaml -> ofYaml(yaml, Set.of()));
    }

    /** Whether it is YAML: by the name of its file, or else by its first line. */
    public static boolean isYaml(SourceText text) {
        String name = text.name().toLowerCase(Locale.ROOT);
        return name.endsWith(".yaml")
                || name.endsWith(".yml")
                || (!name.endsWith(".json")
                        && text.text()
                                .lines()
                                .map(String::strip)
                                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                                .limit(1)
                                .anyMatch(YAML_START.asMatchPredicate()));
    }

    /** Whether it is a Compose file and not a definition. */
    public static boolean isCompose(Yaml yaml) {
        return yaml.isMap() && !yaml.has("id") && (yaml.fields().containsKey("services") || yaml.has("include"));
    }

    /** @throws TextException if it is not the definition of a workload */
    public static Definition ofYaml(Yaml yaml) {
        if (isCompose(yaml)) {
            throw yaml.wrong("this is a Compose file; 'slipway deploy -f' runs it, and 'slipway import' converts it");
        }
        return ofYaml(yaml, YamlJson.WORKLOAD_TEXTS);
    }

    private static Definition ofYaml(Yaml yaml, Set<String> texts) {
        if (!yaml.isMap()) {
            throw yaml.wrong("expected lines such as 'id: /hello'");
        }
        return new Definition(
                JsonValues.of(YamlJson.value(yaml, texts)),
                path -> YamlJson.place(yaml, path).toString());
    }

    private static Definition read(Submitter from, String file, Function<Yaml, Definition> ofYaml) {
        SourceText text = text(from, file);
        try {
            return isYaml(text) ? ofYaml.apply(YamlReader.read(text)) : of(text);
        } catch (TextException e) {
            throw new DeployException(e.getMessage() + ".");
        }
    }

    /**
     * Parses a definition.
     *
     * @throws TextException if it is not a JSON object or has a name twice, with the position of the error
     */
    public static Definition of(SourceText text) {
        return of(text, duplicate -> {
            throw text.wrong(duplicate.asError());
        });
    }

    /** The same for a caller that reports duplicate names itself. */
    public static Definition of(SourceText text, Consumer<JsonSource.Duplicate> duplicates) {
        JsonSource source = JsonSource.parse(text);
        Json json = JsonValues.of(source.value());
        if (!json.isObject()) {
            throw text.wrong("expected a JSON object such as {\"id\": \"/hello\", ...}");
        }
        source.duplicates().forEach(duplicates);
        return new Definition(json, path -> new Place(text.name(), source.line(path)).toString());
    }

    /**
     * The errors that the cluster has found in the definition.
     *
     * @param origin converts the path of a field in the request to its path in the file
     */
    public List<Finding> findings(List<ClientException.Detail> details, UnaryOperator<String> origin) {
        List<Finding> findings = new ArrayList<>();
        for (ClientException.Detail detail : details) {
            String path = origin.apply(detail.path());
            String name = names.apply(path);
            String field = name.matches("/?") ? "" : name + ": ";
            detail.errors()
                    .forEach(error ->
                            findings.add(Finding.at(places.apply(path), Finding.Code.REFUSED, name, field + error)));
        }
        return findings;
    }

    /** The same as one message. */
    public String refusal(ClientException refusal, UnaryOperator<String> origin) {
        return findings(refusal.details(), origin).stream()
                .map(finding -> "\n  " + finding.placed())
                .collect(Collectors.joining("", heading(refusal), ""));
    }

    /** What stands above the details of a refusal. Marathon's words for these say nothing about the user's input. */
    public static String heading(ClientException refusal) {
        String message = String.valueOf(refusal.getMessage());
        long errors = refusal.details().stream()
                .mapToLong(detail -> detail.errors().size())
                .sum();
        return errors > 0 && message.matches("Object is not valid|Invalid JSON")
                ? "the request has " + Format.count(errors, "error") + ":"
                : message;
    }

    /** Sends a request with the definition. What the cluster refuses is reported with the lines in the file. */
    public <T> T sent(Function<Json, T> request) {
        try {
            return request.apply(json);
        } catch (ClientException e) {
            throw e.details().isEmpty() ? e : new DeployException(refusal(e, UnaryOperator.identity()));
        }
    }

    /** Fields given as {@code name=value}. A value that is valid JSON is taken as JSON, any other as text. */
    public static Json fields(List<String> pairs) {
        Json fields = Json.object();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw DeployException.invalid("'" + pair + "' is not a change; expected NAME=VALUE, such as mem=512.");
            }
            fields = fields.with(pair.substring(0, equals), value(intact(pair).substring(equals + 1)));
        }
        return fields;
    }

    /**
     * Returns an argument or environment variable unchanged. Java replaces letters that the locale does not have.
     *
     * @throws DeployException (invalid) if letters were replaced
     */
    public static String intact(String given) {
        if (given.indexOf('\uFFFD') >= 0) {
            throw DeployException.invalid("'" + EscapedText.line(given)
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
