package io.slipway.yaml;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * YAML as another notation for JSON. Only decimal numbers are numbers and only true and false are booleans, so {@code
 * no}, {@code 0755} and {@code 22:22} are text.
 */
public final class YamlJson {
    /** The fields of apps, pods and jobs that have only text in and below them, so that it needs no quotes. */
    public static final Set<String> WORKLOAD_TEXTS = Set.of(
            "id",
            "name",
            "cmd",
            "shell",
            "command",
            "args",
            "argv",
            "env",
            "environment",
            "labels",
            "constraints",
            "parameters",
            "user",
            "files",
            "dependencies",
            "description");

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
    private static final Pattern FRACTION = Pattern.compile("\\.[0-9]+");
    private static final Set<String> BOOLEANS = Set.of("true", "True", "TRUE", "false", "False", "FALSE");

    private YamlJson() {}

    /**
     * The value as JSON.
     *
     * @param texts the names of fields whose scalars are strings, however they look
     */
    public static String write(Yaml value, Set<String> texts) {
        return write(value, texts, false);
    }

    private static String write(Yaml value, Set<String> texts, boolean isText) {
        return switch (value.kind()) {
            case NULL -> "null";
            case STRING -> quoted(value.text());
            case PLAIN -> isText ? quoted(value.text()) : typed(value.text());
            case LIST ->
                value.items().stream()
                        .map(item -> write(item, texts, isText))
                        .collect(Collectors.joining(",", "[", "]"));
            case MAP ->
                value.fields().entrySet().stream()
                        .map(field -> quoted(field.getKey()) + ":"
                                + write(field.getValue(), texts, isText || texts.contains(field.getKey())))
                        .collect(Collectors.joining(",", "{", "}"));
        };
    }

    private static String typed(String text) {
        if (BOOLEANS.contains(text) || NUMBER.matcher(text).matches()) {
            return text.toLowerCase(Locale.ROOT);
        }
        return FRACTION.matcher(text).matches() ? "0" + text : quoted(text);
    }

    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ') {
                json.append("\\u%04x".formatted((int) c));
            } else {
                json.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return json.append('"').toString();
    }

    /** The place of the value at a path such as {@code /healthChecks(0)/path}, or of its nearest parent that exists. */
    public static Place place(Yaml document, String path) {
        Yaml value = document;
        for (String step : path.replaceFirst("^/", "").split("[/()]+", -1)) {
            if (value.isMap() && value.fields().containsKey(step)) {
                value = value.get(step);
            } else if (value.isList()
                    && step.matches("[0-9]{1,6}")
                    && Integer.parseInt(step) < value.items().size()) {
                value = value.items().get(Integer.parseInt(step));
            } else {
                break;
            }
        }
        return value.place();
    }
}
