package io.slipway.installer.inventory;

import io.slipway.runtime.text.Characters;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the text of {@code cluster.yaml}. */
final class InventoryYaml {
    /** YAML takes a key for text unless a plain colon and a space follow it. A URL such as http://x is no key. */
    private static final Pattern MISTYPED_KEY =
            Pattern.compile("(?m)^ *(?:- +)?[A-Za-z_][\\w-]*(?::(?![\\s\\u00A0/]).|([\\uFF1A\\uFE55\\uFE13]))");

    /** Text that is pasted from a web page often has these at the ends of its lines. */
    private static final Pattern INVISIBLE_END = Pattern.compile("(?m)[\\p{Zs}\\p{Cf}&&[^ ]]++$");

    private InventoryYaml() {}

    /** Returns the keys of the file, or none if it cannot be read. Errors are added to {@code problems}. */
    static Map<String, Yaml> keys(String text, List<Problem> problems) {
        SourceText source = new SourceText("", INVISIBLE_END.matcher(text).replaceAll(""));
        try {
            Yaml root = YamlReader.read(source, duplicate -> problems.add(problem(duplicate)));
            if (!root.isMap() && !root.isNull()) {
                throw root.wrong("the file is not a map; expected lines such as 'masters: [10.0.0.1]'");
            }
            return root.fields();
        } catch (TextException e) {
            problems.add(problem(mistypedKey(source).or(source::unusualSpace).orElse(e)));
            return Map.of();
        }
    }

    /** Returns the keys of a file whose errors do not matter. */
    static Map<String, Yaml> keys(String text) {
        return keys(text, new ArrayList<>());
    }

    private static Optional<TextException> mistypedKey(SourceText source) {
        Matcher key = MISTYPED_KEY.matcher(source.text());
        if (!key.find()) {
            return Optional.empty();
        }
        return Optional.of(source.wrongAt(
                key.start(),
                key.group(1) == null
                        ? "a space is missing after the colon"
                        : Characters.name(key.group(1).charAt(0)) + " instead of a colon; write ': '"));
    }

    private static Problem problem(TextException error) {
        return new Problem(error.line(), error.withoutPlace());
    }
}
