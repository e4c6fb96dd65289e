package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What an example did, as lines that are equal in two runs: {@code exit: 0}, {@code out: NODE STATE} for a line of
 * text, {@code out/tasks/state = "TASK_RUNNING"} for a value in JSON. Times and ids are masked, and in text all
 * numbers.
 */
final class Facts {
    private static final String IS = " = ";
    private static final List<Mask> MASKS = List.of(
            new Mask("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[\\d:.]*(Z|[+-][\\d:]+)?", "TIME"),
            new Mask("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|eyJ[\\w.+/=-]+", "ID"),
            new Mask("(?<!\\p{Alnum})\\d{14}\\p{Alnum}{5}(?!\\p{Alnum})", "RUN"),
            new Mask("(?<![\\p{Alnum}])\\p{XDigit}{7,}(?![\\p{Alnum}])(-dirty)?", "ID"),
            new Mask("\\b0\\.[1-9]\\d*\\.\\d+( \\([^)]*\\))?", "RELEASE"),
            new Mask("127\\.0\\.0\\.1:\\d+", "ADDRESS"));
    private static final List<Mask> TEXT_MASKS = List.of(
            new Mask("\\d+([.,]\\d+)*", "#"),
            new Mask("(# ?(ms|s|m|min|h|d|days?)\\b ?)+", "DURATION "),
            new Mask("# ?([KMGT]i)?B\\b", "SIZE"),
            new Mask("\\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun)\\b", "DAY"),
            new Mask("\\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\\b", "MONTH"),
            new Mask("\\s+", " "),
            new Mask("(?<=SIZE/SIZE )([\\w-]+=(\\{[^}]*}|\\S+) )+", "ATTRIBUTES "));

    private record Mask(Pattern pattern, String word) {
        Mask(String pattern, String word) {
            this(Pattern.compile(pattern), word);
        }
    }

    private final List<Path> folders;
    private final Commands.Outcome outcome;
    private final boolean catalogue;
    private final Set<String> lines = new TreeSet<>();
    private final Map<String, Set<String>> values = new TreeMap<>();

    /**
     * @param folders those that differ between runs
     * @param waited whether standard error has progress, and so does not count
     */
    Facts(List<Path> folders, Commands.Outcome outcome, boolean waited) {
        this(folders, outcome, waited, false);
    }

    /** @param catalogue whether the output shows the {@link Catalogue} */
    Facts(List<Path> folders, Commands.Outcome outcome, boolean waited, boolean catalogue) {
        this.folders = folders;
        this.outcome = outcome;
        this.catalogue = catalogue;
        lines.add("exit: " + outcome.exitCode());
        add("out", catalogue && !isJson(outcome.out()) ? Catalogue.withoutProse(outcome.out()) : outcome.out());
        if (!waited) {
            add("err", outcome.err());
        }
    }

    Commands.Outcome outcome() {
        return outcome;
    }

    private static boolean isJson(String text) {
        return text.matches("(?s)(\\{|\\[\\s*[\\]{\"]).*");
    }

    void add(String source, String output) {
        if (isJson(output)) {
            try (MappingIterator<JsonNode> all =
                    Slipway.JSON.readValues(Slipway.JSON.createParser(output), JsonNode.class)) {
                all.forEachRemaining(json -> add(source, catalogue ? Catalogue.withoutProse(json) : json));
            } catch (IOException e) {
                throw new AssertionError(output, e);
            }
        } else {
            output.lines()
                    .filter(line -> !line.isBlank())
                    .forEach(line -> lines.add(source + ": "
                            + masked(masked(line, MASKS), TEXT_MASKS).strip()));
        }
    }

    /** The elements of a list share a path, so their order does not count. Those with an id have it in their path. */
    void add(String path, JsonNode json) {
        if (json.isObject()) {
            json.forEachEntry((name, value) -> add(path + "/" + masked(name, MASKS), value));
        } else if (json.isArray()) {
            value(path + "/length", String.valueOf(json.size()));
            json.forEach(one ->
                    add(path + (one.has("id") ? "[" + masked(one.path("id").asText(), MASKS) + "]" : ""), one));
        } else {
            value(
                    path,
                    json.isTextual() ? '"' + masked(json.asText(), MASKS).replace('\n', ' ') + '"' : json.toString());
        }
    }

    private void value(String path, String value) {
        values.computeIfAbsent(path, any -> new TreeSet<>()).add(value);
    }

    private String masked(String text, List<Mask> masks) {
        String result = text;
        for (Path folder : folders) {
            result = result.replace(folder.toString(), "FOLDER");
        }
        for (Mask mask : masks) {
            result = mask.pattern.matcher(result).replaceAll(mask.word);
        }
        return result;
    }

    /** What is missing in {@code later} with a minus, and what is new with a plus. New fields of JSON do not count. */
    List<String> differences(Facts later) {
        List<String> all = new ArrayList<>();
        compare("", lines, later.lines, all);
        values.forEach((path, own) -> compare(path + IS, own, later.values.getOrDefault(path, Set.of()), all));
        all.removeIf(difference -> catalogue && Catalogue.isAddition(difference));
        return all;
    }

    private static void compare(String prefix, Set<String> before, Set<String> after, List<String> to) {
        before.stream().filter(one -> !after.contains(one)).forEach(one -> to.add("- " + prefix + one));
        after.stream().filter(one -> !before.contains(one)).forEach(one -> to.add("+ " + prefix + one));
    }
}
