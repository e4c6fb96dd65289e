package io.slipway.compose.file;

import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code .env} and the files of {@code env_file}. Messages never have values, which may be passwords. */
final class EnvFile {
    private static final Pattern SKIPPED = Pattern.compile("(?:[\\s\\h]++|#[^\\n]*+)*+");
    private static final Pattern NAME =
            Pattern.compile("(?:export\\h+)?([\\p{L}\\w.\\[\\]-]+)\\h*(?:([=:])\\h*|(?=\\n|\\z))");
    private static final Pattern VALUE = Pattern.compile(
            "\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|(?![\"'])([^\\n]*)", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
    private static final Map<String, String> ESCAPES = Map.of(
            "n", "\n", "r", "\r", "t", "\t", "\\", "\\", "\"", "\"", "$", "$$", "a", "\007", "b", "\b", "f", "\f", "v",
            "\013");

    private EnvFile() {}

    /** @param outer the variables that values can use, before those of earlier lines */
    static Map<String, Yaml> read(SourceText file, Map<String, String> outer, Notes notes) {
        Map<String, Yaml> values = new LinkedHashMap<>();
        Map<String, String> known = new HashMap<>(outer);
        Interpolation interpolation = new Interpolation(known, notes);
        Matcher matcher = SKIPPED.matcher(file.text());
        int end = file.text().length();
        while (matcher.usePattern(SKIPPED).lookingAt() && matcher.end() < end) {
            Yaml at = Yaml.nothing(new Place(file.name(), file.line(matcher.end())));
            if (!matcher.region(matcher.end(), end).usePattern(NAME).lookingAt()) {
                throw at.wrong("expected NAME=VALUE");
            }
            String name = matcher.group(1);
            String value = outer.get(name);
            if (matcher.group(2) != null) {
                if (!matcher.region(matcher.end(), end).usePattern(VALUE).lookingAt()) {
                    throw at.wrong("the value of " + name + " has no closing quote");
                }
                value = value(matcher, interpolation, at);
            }
            if (value != null) {
                values.put(name, at.withText(value));
                known.put(name, outer.getOrDefault(name, value));
            }
            matcher.region(matcher.end(), end);
        }
        return values;
    }

    private static String value(Matcher value, Interpolation interpolation, Yaml at) {
        if (value.group(2) != null) {
            return value.group(2).replace("\\'", "'");
        }
        return interpolation.fill(
                value.group(1) == null
                        ? value.group(3).split(" #", 2)[0].strip()
                        : ESCAPE.matcher(value.group(1))
                                .replaceAll(one ->
                                        Matcher.quoteReplacement(ESCAPES.getOrDefault(one.group(1), one.group()))),
                at);
    }

    /** The format {@code raw}: no quotes and no variables. */
    static Map<String, Yaml> raw(SourceText file, Map<String, String> outer) {
        Map<String, Yaml> values = new LinkedHashMap<>();
        int number = 0;
        for (String line : file.lines()) {
            Yaml at = Yaml.nothing(new Place(file.name(), ++number));
            String[] pair = line.stripLeading().split("=", 2);
            String value = pair.length == 2 ? pair[1] : outer.get(pair[0]);
            if (value != null && !pair[0].startsWith("#")) {
                values.put(pair[0], at.withText(value));
            }
        }
        return values;
    }
}
