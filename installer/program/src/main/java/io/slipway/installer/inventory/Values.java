package io.slipway.installer.inventory;

import io.slipway.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Converts values of the file. Invalid values are reported and replaced by the default. */
final class Values {
    private final List<Problem> problems;

    Values(List<Problem> problems) {
        this.problems = problems;
    }

    /** A key without a value counts as an empty text. */
    static boolean isText(Yaml value) {
        return value.isScalar() || value.isNull();
    }

    void invalid(String key, Yaml value, String expected) {
        String found = switch (value.kind()) {
            case LIST -> "a list";
            case MAP -> "a map";
            default -> value.text().isEmpty() ? "nothing" : "'" + value.text() + "'";
        };
        problems.add(new Problem(value.line(), key + " is " + found + "; expected " + expected));
    }

    /** A text. */
    Optional<String> text(String key, Yaml value, String expected, Predicate<String> fits) {
        if (isText(value) && fits.test(value.text())) {
            return Optional.of(value.text());
        }
        invalid(key, value, expected);
        return Optional.empty();
    }

    /** A text, validated by a function that returns what was expected instead. */
    Optional<String> checked(String key, Yaml value, String expected, Function<String, Optional<String>> refusal) {
        if (!isText(value)) {
            invalid(key, value, expected);
            return Optional.empty();
        }
        Optional<String> refused = refusal.apply(value.text());
        refused.ifPresent(why -> invalid(key, value, why));
        return refused.isPresent() ? Optional.empty() : Optional.of(value.text());
    }

    int whole(String key, Yaml value, int least, int most, int defaultValue) {
        String expected = "a whole number from " + least + " to " + most;
        return text(
                        key,
                        value,
                        expected,
                        text -> text.matches("[0-9]{1,9}")
                                && Integer.parseInt(text) >= least
                                && Integer.parseInt(text) <= most)
                .map(Integer::parseInt)
                .orElse(defaultValue);
    }

    int port(String key, Yaml value, int defaultValue) {
        return whole(key, value, 1, 65535, defaultValue);
    }

    Duration span(String key, Yaml value, Duration defaultValue) {
        return text(key, value, "a time span such as 10s or 5m", text -> text.matches("[1-9][0-9]{0,6}(ms|s|m|h)?"))
                .map(Values::span)
                .orElse(defaultValue);
    }

    private static Duration span(String text) {
        String digits = text.replaceAll("[a-z]", "");
        long number = Long.parseLong(digits);
        return switch (text.substring(digits.length())) {
            case "ms" -> Duration.ofMillis(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofSeconds(number);
        };
    }

    /** A list of texts, or a text with commas. */
    List<String> texts(String key, Yaml value, String expected, Predicate<String> fits) {
        List<String> texts = new ArrayList<>();
        if (isText(value)) {
            for (String part : value.text().split(",", -1)) {
                if (!part.isBlank()) {
                    text(key, value.withText(part.strip()), expected, fits).ifPresent(texts::add);
                }
            }
        } else if (value.isList()) {
            value.items().forEach(item -> text(key, item, expected, fits).ifPresent(texts::add));
        } else {
            invalid(key, value, "a list of " + expected);
        }
        return texts;
    }

    /** A map of texts with their lines. */
    Map<String, Yaml> map(String key, Yaml value) {
        Map<String, Yaml> map = new LinkedHashMap<>();
        if (value.isMap()) {
            value.fields().forEach((name, field) -> {
                if (isText(field) && !field.text().contains("\n")) {
                    map.put(name, field);
                } else {
                    invalid(key + "." + name, field, "one line of text");
                }
            });
        } else {
            invalid(key, value, "a map such as {ping-interval: 10s}");
        }
        return map;
    }
}
