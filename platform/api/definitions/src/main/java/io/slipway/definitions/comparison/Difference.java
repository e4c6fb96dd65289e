package io.slipway.definitions.comparison;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A value that changes. Pure.
 *
 * @param path such as {@code healthChecks[0].path}
 * @param before missing if there is none
 */
public record Difference(String path, Json before, Json after) {
    /** Values that may be passwords: many people can read a build log. */
    private static final Pattern PRIVATE = Pattern.compile("(?is)(.*\\.)?(env|environment)\\.(?!.*\\.secret$).*"
            + "|(options|config)\\..*(password|secret|token|key|jaas|credential|url).*|.*parameters\\[.*value");

    /** They are shown line by line, or are no text. */
    private static final Pattern CONTENT = Pattern.compile("(.*\\.)?files\\[\\d+]\\.(content|base64|template)");

    /** All single values that differ. An empty list or object counts as none. */
    public static List<Difference> between(Json before, Json after) {
        List<Difference> found = new ArrayList<>();
        collect("", before, after, found);
        return found;
    }

    private static void collect(String path, Json before, Json after, List<Difference> found) {
        if (before.equals(after)) {
            return;
        }
        if (isEach(before, after, Json::isObject)) {
            Set<String> names = new TreeSet<>(before.fields().keySet());
            names.addAll(after.fields().keySet());
            names.forEach(name ->
                    collect(path.isEmpty() ? name : path + "." + name, before.get(name), after.get(name), found));
        } else if (isEach(
                before, after, list -> list.isArray() && list.items().stream().allMatch(Json::isObject))) {
            for (int i = 0; i < Math.max(before.items().size(), after.items().size()); i++) {
                collect(path + "[" + i + "]", item(before, i), item(after, i), found);
            }
        } else if (!isSameNumber(before, after)) {
            found.add(new Difference(path, before, after));
        }
    }

    private static boolean isEach(Json one, Json other, Predicate<Json> test) {
        return (test.test(one) || isNone(one)) && (test.test(other) || isNone(other));
    }

    private static boolean isNone(Json value) {
        return value.isMissing()
                || value.equals(Json.NULL)
                || (value.isArray() && value.items().isEmpty());
    }

    private static boolean isSameNumber(Json one, Json other) {
        return one.number()
                .flatMap(first -> other.number().map(first::compareTo))
                .equals(Optional.of(0));
    }

    private static Json item(Json list, int index) {
        return index < list.items().size() ? list.items().get(index) : Json.MISSING;
    }

    /** The same for the output. Values that may be passwords are only shown with {@code all}. */
    public Difference shown(boolean all) {
        boolean content = CONTENT.matcher(path).matches();
        if (!content && (all || !PRIVATE.matcher(path).matches())) {
            return this;
        }
        UnaryOperator<Json> hide = value -> isNone(value) ? value : Json.of(content ? "(content)" : "(hidden)");
        return new Difference(path, hide.apply(before), hide.apply(after));
    }

    /** As the API and the commands have it. */
    public Json json() {
        return Json.object().with("path", path).with("before", before).with("after", after);
    }

    /** Such as {@code mem: 128 -> 256}, or for a new object {@code mem: 256}. */
    public String inWords(boolean isNew) {
        return path + ": " + (isNew ? "" : words(before) + " -> ") + words(after);
    }

    private static String words(Json value) {
        return isNone(value)
                ? "none"
                : value.number()
                        .map(number -> number.stripTrailingZeros().toPlainString())
                        .orElse(value.toString());
    }
}
