package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A definition with variables, written <code>${name}</code>. In a string the value is escaped; elsewhere it is inserted
 * as it is if it is valid JSON, else as a string. Variables in the environment of tasks, such as <code>${PORT0}</code>,
 * are left for the shell of the task unless a value is given; <code>$${name}</code> always is. Pure.
 */
public final class Template {
    private static final Pattern VARIABLE = Pattern.compile("(\\$?)\\$\\{([A-Za-z_][A-Za-z0-9_.-]*)}");

    /** The variables in the environment of every task: from the scheduler, Mesos, Marathon and the agent. */
    private static final Pattern TASKS_OWN = Pattern.compile(
            "HOST|PORTS?|PORT\\d+|PORT_[A-Z0-9_]+|(MESOS|MARATHON|SLIPWAY)_[A-Z0-9_]+|EP_(HOST|CONTAINER)_[A-Z0-9_]+"
                    + "|JAVA_HOME|PATH|HOME|PWD|USER");

    private Template() {}

    /**
     * The result.
     *
     * @param text with the values inserted; unusable if any are missing
     * @param missing the variables without a value, sorted by name
     */
    public record Filled(String text, List<String> missing) {
        /** Copies the list. */
        public Filled {
            missing = List.copyOf(missing);
        }
    }

    /** Fills the names and values of a YAML document, so that no variable can change its structure. */
    public static Yaml fill(Yaml yaml, Map<String, String> values, Set<String> missing) {
        UnaryOperator<String> inText = text -> {
            if (!text.contains("${")) {
                return text;
            }
            Filled filled = fill(Json.of(text).toString(), values);
            missing.addAll(filled.missing());
            return Json.parse(filled.text()).text("");
        };
        return switch (yaml.kind()) {
            case NULL -> yaml;
            case PLAIN -> yaml.withPlain(inText.apply(yaml.text()));
            case STRING -> yaml.withText(inText.apply(yaml.text()));
            case LIST -> yaml.mapItems(item -> fill(item, values, missing));
            case MAP -> {
                Map<String, Yaml> fields = new LinkedHashMap<>();
                yaml.fields().forEach((name, value) -> fields.put(inText.apply(name), fill(value, values, missing)));
                yield yaml.withFields(fields);
            }
        };
    }

    /** A text that stays as it is when it is filled. */
    public static String escape(String text) {
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement("$" + found.group()));
    }

    /** Fills a JSON text. */
    public static Filled fill(String text, Map<String, String> values) {
        StringBuilder filled = new StringBuilder();
        TreeSet<String> missing = new TreeSet<>();
        Matcher matcher = VARIABLE.matcher(text);
        boolean inString = false;
        int done = 0;
        while (matcher.find()) {
            inString = inStringAfter(text, done, matcher.start(), inString);
            filled.append(text, done, matcher.start());
            String name = matcher.group(2);
            String value = values.get(name);
            if (!matcher.group(1).isEmpty()) {
                filled.append("${").append(name).append('}');
            } else if (value != null) {
                filled.append(inString ? escaped(value) : literal(value));
            } else if (TASKS_OWN.matcher(name).matches()) {
                filled.append(matcher.group());
            } else {
                missing.add(name);
            }
            done = matcher.end();
        }
        return new Filled(filled.append(text, done, text.length()).toString(), List.copyOf(missing));
    }

    private static boolean inStringAfter(String text, int from, int to, boolean before) {
        boolean inString = before;
        for (int i = from; i < to; i++) {
            if (text.charAt(i) == '"') {
                inString = !inString;
            } else if (inString && text.charAt(i) == '\\') {
                i++;
            }
        }
        return inString;
    }

    private static String escaped(String value) {
        String quoted = Json.of(value).toString();
        return quoted.substring(1, quoted.length() - 1);
    }

    private static String literal(String value) {
        try {
            return Json.parse(value).toString();
        } catch (JsonException e) {
            return Json.of(value).toString();
        }
    }
}
