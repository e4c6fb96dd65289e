package io.slipway.yaml;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    private static final int DIGITS_MAX = 1000;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?|\\.[0-9]+");
    private static final Set<String> BOOLEANS = Set.of("true", "True", "TRUE", "false", "False", "FALSE");

    private YamlJson() {}

    /**
     * Returns the content as maps, lists, strings, {@code BigDecimal}s, booleans and nulls.
     *
     * @param texts the names of fields whose scalars are strings, however they look
     * @throws io.slipway.runtime.text.TextException if a number has more digits than JSON parsers accept
     */
    public static @Nullable Object value(Yaml yaml, Set<String> texts) {
        return value(yaml, texts, false);
    }

    private static @Nullable Object value(Yaml yaml, Set<String> texts, boolean isText) {
        return switch (yaml.kind()) {
            case NULL -> null;
            case STRING -> yaml.text();
            case PLAIN -> isText ? yaml.text() : typed(yaml);
            case LIST -> {
                List<@Nullable Object> items = new ArrayList<>();
                yaml.items().forEach(item -> items.add(value(item, texts, isText)));
                yield items;
            }
            case MAP -> {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                yaml.fields().forEach((name, one) -> {
                    fields.put(name, value(one, texts, isText || texts.contains(name)));
                });
                yield fields;
            }
        };
    }

    private static Object typed(Yaml scalar) {
        String text = scalar.text();
        if (!NUMBER.matcher(text).matches()) {
            return BOOLEANS.contains(text) ? Boolean.valueOf(text) : text;
        }
        if (text.length() > DIGITS_MAX) {
            throw scalar.wrong("this number is too long; put it in quotes if it is text");
        }
        return new BigDecimal(text);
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
