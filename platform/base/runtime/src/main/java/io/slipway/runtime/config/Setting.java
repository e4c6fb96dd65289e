package io.slipway.runtime.config;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting. It can be set in the configuration file by its key, in the environment by its variable, and on the command
 * line by its option.
 *
 * @param key kebab-case, such as {@code join-token}
 * @param meaning a description, as a sentence
 * @param expected a description of valid values, which follows the word "expected"
 * @param fallback the default, as text; null if the setting is required
 * @param secret whether to hide its value
 * @param reader parses the value; throws {@link IllegalArgumentException} if the text is invalid
 */
public record Setting<T>(
        String key,
        String meaning,
        String expected,
        @Nullable String fallback,
        boolean secret,
        Function<String, T> reader) {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})\\s*(ms|s|m|h|d)");

    /** @throws IllegalArgumentException if the key is not kebab-case */
    public Setting {
        if (!key.matches("[a-z]+(-[a-z]+)*")) {
            throw new IllegalArgumentException("key '" + key + "': expected kebab-case");
        }
    }

    /** A required setting whose value is parsed by {@code reader}. */
    public static <T> Setting<T> of(String key, String expected, Function<String, T> reader, String meaning) {
        return new Setting<>(key, meaning, expected, null, false, reader);
    }

    /** A text that is not empty. */
    public static Setting<String> text(String key, String expected, String meaning) {
        return of(key, expected, text -> require(text, !text.isEmpty()), meaning);
    }

    /** A whole number. */
    public static Setting<Integer> number(String key, int min, int max, String meaning) {
        String expected = "a whole number from " + min + " to " + max;
        return of(
                key,
                expected,
                text -> {
                    int number = Integer.parseInt(text);
                    return require(number, number >= min && number <= max);
                },
                meaning);
    }

    /** {@code true} or {@code false}. */
    public static Setting<Boolean> flag(String key, String meaning) {
        return of(
                key,
                "true or false",
                text -> require(text, text.matches("true|false")).equals("true"),
                meaning);
    }

    /** A time span above zero. */
    public static Setting<Duration> duration(String key, String meaning) {
        return of(key, "a time span above zero such as 500ms, 15s, 10m, 2h or 7d", Setting::readDuration, meaning);
    }

    /** One of several constants. */
    public static <E extends Enum<E>> Setting<E> choice(String key, Class<E> type, String meaning) {
        String words = String.join(
                " or ",
                Stream.of(type.getEnumConstants())
                        .map(one -> one.name().toLowerCase(Locale.ROOT))
                        .toList());
        return of(
                key,
                words,
                text -> Stream.of(type.getEnumConstants())
                        .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(text))
                        .findFirst()
                        .orElseThrow(IllegalArgumentException::new),
                meaning);
    }

    /** A copy with a default. */
    public Setting<T> or(String text) {
        return new Setting<>(key, meaning, expected, text, secret, reader);
    }

    /** A copy that accepts fewer values. */
    public Setting<T> only(String fewer, Predicate<T> right) {
        return new Setting<>(key, meaning, fewer, fallback, secret, text -> {
            T value = reader.apply(text);
            return require(value, right.test(value));
        });
    }

    /** A copy whose value is hidden. */
    public Setting<T> hidden() {
        return new Setting<>(key, meaning, expected, fallback, true, reader);
    }

    /** A copy that is optional. */
    public Setting<Optional<T>> optional() {
        return new Setting<>(
                key,
                meaning,
                expected,
                "",
                secret,
                text -> text.isEmpty() ? Optional.empty() : Optional.of(reader.apply(text)));
    }

    /** A copy that accepts several values, separated by commas; an empty list is only valid if the default is empty. */
    public Setting<List<T>> list() {
        boolean mayBeNone = "".equals(fallback);
        return new Setting<>(
                key,
                meaning,
                expected + "; several separated by commas",
                fallback,
                secret,
                text -> Stream.of(text.split(",", -1))
                        .map(String::strip)
                        .filter(part -> !(mayBeNone && text.isBlank()))
                        .map(reader)
                        .toList());
    }

    /** Its environment variable. */
    public String variable() {
        return "SLIPWAY_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Its option on the command line. */
    public String option() {
        return "--" + key;
    }

    /** The value, unless it must be hidden. */
    public String shown(String text) {
        return secret && !text.isEmpty() ? "(hidden)" : text;
    }

    /** Why {@code text} is invalid and what is expected; empty if it is valid. */
    public Optional<String> refusal(String text) {
        try {
            Objects.requireNonNull(reader.apply(text));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(expected(text, e));
        }
    }

    /** What is expected, with the reason from the reader. */
    String expected(String text, IllegalArgumentException refused) {
        String message = refused.getMessage();
        String reason = message == null || refused instanceof NumberFormatException || secret ? "" : message;
        String why = StrayText.in(text).orElse(reason);
        return why.isEmpty() ? expected : expected + " (" + why + ")";
    }

    /** Returns {@code value}, or throws {@link IllegalArgumentException} if {@code ok} is false. */
    public static <V> V require(V value, boolean ok) {
        if (!ok) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    private static Duration readDuration(String text) {
        Matcher matcher = DURATION.matcher(text);
        require(text, matcher.matches());
        long number =
                require(Long.parseLong(matcher.group(1)), !matcher.group(1).matches("0+"));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }
}
