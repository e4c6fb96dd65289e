package io.slipway.runtime.config;

import io.slipway.runtime.text.Characters;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values from one source, such as a file or the environment.
 *
 * @param given the values by key
 * @param problems what is wrong with the source itself
 */
public record Source(Map<String, Given> given, List<String> problems) {
    /** Larger files are refused. */
    private static final int BYTES_MAX = 1024 * 1024;

    /** Copies both. */
    public Source {
        given = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(given));
        problems = List.copyOf(problems);
    }

    /** Whether the source could not be read at all. */
    boolean isIllegible() {
        return given.isEmpty() && !problems.isEmpty();
    }

    /**
     * A value and where it was set.
     *
     * @param origin such as {@code agent.conf:3}, {@code SLIPWAY_PORT} or {@code --port}
     */
    public record Given(String text, String origin) {}

    /**
     * Reads a file with lines {@code key = value}, using {@link TextReader}. Empty lines and lines that begin with
     * {@code #} are ignored. The value is the rest of the line without surrounding spaces; there are no quotes or
     * escapes.
     */
    public static Source file(Path file) {
        try {
            return parse(new TextReader(BYTES_MAX).read(file));
        } catch (TextException e) {
            return new Source(Map.of(), List.of(String.valueOf(e.getMessage())));
        }
    }

    /** Parses the content of such a file. */
    public static Source parse(SourceText text) {
        List<String> lines = text.lines();
        Map<String, Given> given = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = Characters.strip(lines.get(i));
            String place = text.name() + ":" + (i + 1);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            int equals = line.indexOf('=');
            if (equals < 1) {
                problems.add(place + ": '" + EscapedText.line(line)
                        + "': expected key = value, or a comment that begins with #");
                continue;
            }
            String key = Characters.strip(line.substring(0, equals));
            Given before = given.putIfAbsent(key, new Given(Characters.strip(line.substring(equals + 1)), place));
            if (before != null) {
                problems.add(place + ": " + key + " is already set at " + before.origin() + "; keep one of them");
            }
        }
        return new Source(given, problems);
    }

    /** Reads the variables of {@code settings}; all others are ignored. */
    public static Source environment(Map<String, String> environment, Collection<? extends Setting<?>> settings) {
        Map<String, Given> given = new LinkedHashMap<>();
        for (Setting<?> setting : settings) {
            String text = environment.get(setting.variable());
            if (text != null) {
                given.put(setting.key(), new Given(text.strip(), setting.variable()));
            }
        }
        return new Source(given, List.of());
    }

    /** Creates a source from command line options by key. */
    public static Source flags(Map<String, String> flags) {
        Map<String, Given> given = new LinkedHashMap<>();
        flags.forEach((key, text) -> given.put(key, new Given(text.strip(), "--" + key)));
        return new Source(given, List.of());
    }
}
