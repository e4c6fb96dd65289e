package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What scripts may rely on in the catalogue of packages: the names of packages and options, and the options' types,
 * defaults and limits. Packages, releases and options may be added, and prose may change.
 */
final class Catalogue {
    private static final Pattern EXAMPLE = Pattern.compile("^slipway package (search|describe)\\b");
    private static final Pattern LABEL = Pattern.compile("(Versions|Tags|Website|Maintainer)  .*");
    private static final Pattern ADDITION = Pattern.compile("\\+ out.*|- out\\S*/length = \\d+");
    private static final Pattern CLOSED_LIST = Pattern.compile(". \\S*/(required|default)(/length)? = .*");
    private static final Set<String> PROSE =
            Set.of("description", "title", "preInstallNotes", "postInstallNotes", "installedNotes");
    private static final Set<String> OF_A_RELEASE = Set.of("version", "releaseVersion", "resource", "marathon");

    private Catalogue() {}

    static boolean isShownBy(String example) {
        return EXAMPLE.matcher(example).find();
    }

    /** Whether a difference of {@link Facts} only adds something. A further required option changes a meaning. */
    static boolean isAddition(String difference) {
        return ADDITION.matcher(difference).matches()
                && !CLOSED_LIST.matcher(difference).matches();
    }

    /** Blanks the values that each release of a package may change. Their fields stay. */
    static JsonNode withoutProse(JsonNode described) {
        JsonNode copy = described.deepCopy();
        if (copy instanceof ObjectNode fields) {
            OF_A_RELEASE.stream().filter(fields::has).forEach(name -> fields.put(name, ""));
        }
        blankProse(copy);
        return copy;
    }

    private static void blankProse(JsonNode json) {
        if (json instanceof ObjectNode fields) {
            PROSE.stream().filter(name -> fields.path(name).isTextual()).forEach(name -> fields.put(name, ""));
        }
        json.forEach(Catalogue::blankProse);
    }

    /** Keeps the first word, the labels, and a table with its heading but without versions and descriptions. */
    static String withoutProse(String text) {
        List<String> kept = new ArrayList<>();
        int columns = 0;
        for (String line : text.lines().toList()) {
            if (line.matches("(PACKAGE|OPTION)  .*DESCRIPTION *")) {
                columns = line.indexOf(line.startsWith("PACKAGE") ? "VERSION" : "DESCRIPTION");
                kept.add(line);
            } else if (line.isBlank()) {
                columns = 0;
            } else if (columns > 0) {
                kept.add(line.substring(0, Math.min(columns, line.length())));
            } else if (kept.isEmpty() || LABEL.matcher(line).matches()) {
                kept.add(line.split(" ", 2)[0]);
            }
        }
        return String.join("\n", kept);
    }
}
