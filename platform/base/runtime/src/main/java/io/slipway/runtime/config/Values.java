package io.slipway.runtime.config;

import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The validated settings of a process. Immutable. */
public final class Values {
    private final Map<Setting<?>, Object> values;
    private final List<Line> lines;

    private Values(Map<Setting<?>, Object> values, List<Line> lines) {
        this.values = values;
        this.lines = List.copyOf(lines);
    }

    /**
     * A setting with its value.
     *
     * @param text the value; hidden if it is a secret
     * @param origin where it was set; {@code default} if it was not
     */
    public record Line(String key, String text, String origin) {}

    /**
     * Reads all settings.
     *
     * @param sources later ones override earlier ones
     * @throws ConfigException with all problems: of the sources, unknown keys, invalid values, and missing settings
     */
    public static Values read(List<? extends Setting<?>> settings, List<Source> sources) {
        Problems problems = new Problems();
        List<String> known = settings.stream().map(Setting::key).toList();
        Map<String, Source.Given> given = new LinkedHashMap<>();
        for (Source source : sources) {
            source.problems().forEach(problems::add);
            source.given().forEach((key, text) -> {
                if (!known.contains(key)) {
                    problems.add(text.origin() + ": " + unknown(key, known));
                }
                given.put(key, text);
            });
        }
        if (sources.stream().anyMatch(Source::isIllegible)) {
            problems.throwIfAny(); // its settings must not be reported as missing
        }
        Map<Setting<?>, Object> values = new LinkedHashMap<>();
        List<Line> lines = new ArrayList<>();
        for (Setting<?> setting : settings) {
            Source.Given one = given.get(setting.key());
            Object value = value(setting, one, problems);
            if (value != null) {
                values.put(setting, value);
            }
            String text = one == null ? setting.fallback() : one.text();
            lines.add(new Line(
                    setting.key(), setting.shown(text == null ? "" : text), one == null ? "default" : one.origin()));
        }
        problems.throwIfAny();
        return new Values(values, lines);
    }

    /** The message for an unknown setting, with the most similar one. */
    public static String unknown(String key, List<String> known) {
        return "there is no setting '" + key + "'; "
                + Suggestions.nearest(key, known)
                        .map(one -> "did you mean " + one + "?")
                        .orElse("there are " + String.join(", ", known));
    }

    private static @Nullable Object value(Setting<?> setting, Source.@Nullable Given given, Problems problems) {
        String text = given == null ? setting.fallback() : given.text();
        if (text == null) {
            problems.add(setting.key() + " is missing: expected " + setting.expected() + "; set it in the file"
                    + (setting.secret()
                            ? " or as " + setting.variable()
                            : ", as " + setting.variable() + " or with " + setting.option()));
            return null;
        }
        try {
            return setting.reader().apply(text);
        } catch (IllegalArgumentException e) {
            String where = given == null ? "default" : given.origin();
            problems.add(where + ": " + setting.key() + " = " + setting.shown(text) + ": expected "
                    + setting.expected(text, e));
            return null;
        }
    }

    /** The value of a setting, which must be one of those that were read. */
    @SuppressWarnings("unchecked") // created by the setting's own reader
    public <T> T get(Setting<T> setting) {
        return (T) Objects.requireNonNull(values.get(setting), setting.key());
    }

    /** All settings with their values, in order. */
    public List<Line> lines() {
        return lines;
    }
}
