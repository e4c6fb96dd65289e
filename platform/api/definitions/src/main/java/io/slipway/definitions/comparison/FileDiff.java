package io.slipway.definitions.comparison;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.Patch;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.ConfigFile;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.text.EscapedText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between the config files of two definitions. Pure.
 *
 * @param before by their paths; in a pod with the name of the container in front
 */
public record FileDiff(Map<String, Json> before, Map<String, Json> after) {

    private static final int CONTEXT_LINES = 3;

    /** The usual algorithm groups changes better, but its memory grows with their square. */
    private static final int MANY_LINES = 4000;

    public static FileDiff between(Json before, Json after) {
        return new FileDiff(filesOf(before), filesOf(after));
    }

    private static Map<String, Json> filesOf(Json definition) {
        Map<String, Json> files = new HashMap<>();
        definition
                .get(ConfigFile.FIELD)
                .items()
                .forEach(file -> files.put(file.get("path").text(""), file));
        for (Json container : definition.get("containers").items()) {
            filesOf(container)
                    .forEach((path, file) -> files.put(container.get("name").text("") + ":" + path, file));
        }
        return files;
    }

    /** Names the changed files, without their content. */
    public Optional<String> summary() {
        return changed()
                .map(path -> (!before.containsKey(path) ? "+" : after.containsKey(path) ? "~" : "-") + path)
                .reduce((one, other) -> one + " " + other)
                .map(paths -> ConfigFile.FIELD + " " + paths);
    }

    /** The number of lines in the changed files. Comparing them can take its square in steps. */
    public long size() {
        return changed()
                .flatMap(path -> Stream.of(before, after).map(files -> files.getOrDefault(path, Json.MISSING)))
                .mapToLong(file -> text(file).size())
                .sum();
    }

    /** As {@code diff -u} shows them, with control characters escaped. */
    public List<String> lines(String id) {
        List<String> lines = new ArrayList<>();
        changed().forEach(path -> {
            Json was = before.getOrDefault(path, Json.MISSING);
            Json is = after.getOrDefault(path, Json.MISSING);
            lines.add("--- " + id + " " + path + traits(was));
            lines.add("+++ " + id + " " + path + traits(is));
            Patch<String> patch = text(was).size() + text(is).size() > MANY_LINES
                    ? DiffUtils.diff(text(was), text(is), new MyersDiffWithLinearSpace<>())
                    : DiffUtils.diff(text(was), text(is));
            UnifiedDiffUtils.generateUnifiedDiff("", "", text(was), patch, CONTEXT_LINES).stream()
                    .skip(2)
                    .forEach(lines::add);
        });
        return lines.stream()
                .map(line ->
                        Stream.of(line.split("\t", -1)).map(EscapedText::line).collect(Collectors.joining("\t")))
                .toList();
    }

    private Stream<String> changed() {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .filter(path -> {
                    Json was = before.getOrDefault(path, Json.MISSING);
                    Json is = after.getOrDefault(path, Json.MISSING);
                    return !traits(was).equals(traits(is)) || !text(was).equals(text(is));
                });
    }

    /** All but the text. */
    private static String traits(Json file) {
        if (file.isMissing()) {
            return " (none)";
        }
        List<String> traits = new ArrayList<>();
        file.get("template").text().ifPresent(any -> traits.add("template"));
        file.get("base64")
                .text()
                .ifPresent(data -> traits.add("binary " + Sha256.of(data).substring(0, 12)));
        for (String field : List.of("secret", "mode", "owner")) {
            Json value = file.get(field);
            value.text()
                    .or(() -> value.number().map(BigDecimal::toPlainString))
                    .ifPresent(text -> traits.add(field + " " + text));
        }
        return traits.isEmpty() ? "" : " (" + String.join(", ", traits) + ")";
    }

    private static List<String> text(Json file) {
        String text = file.get("content").text(file.get("template").text(""));
        String ended = text.isEmpty() || text.endsWith("\n") ? text : text + "\n(no newline at the end)\n";
        List<String> lines = List.of(ended.split("\n", -1));
        return lines.subList(0, lines.size() - 1);
    }
}
