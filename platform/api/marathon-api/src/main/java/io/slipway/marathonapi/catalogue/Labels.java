package io.slipway.marathonapi.catalogue;

import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The labels of {@code labels.txt}, and mistakes in their use. Thread-safe. */
public final class Labels {
    private static final List<Label> ALL = read();
    private static final Map<String, Label> BY_NAME =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Label::name, label -> label));
    private static final Pattern INDEX = Pattern.compile("_(0|[1-9][0-9]{0,3})_");
    private static final List<String> PREFIXES = List.of("SLIPWAY", "HAPROXY");
    private static final int SHOWN_MAX = 80;

    /**
     * @param text continues "the label NAME"
     * @param nearest the label that was probably meant
     */
    public record Mistake(String label, String text, Optional<String> nearest) {
        /** A sentence without a full stop. */
        public String of(String owner) {
            return "the label " + shown(label) + " of " + owner + " " + text;
        }
    }

    private Labels() {}

    /** In the order of the file. */
    public static List<Label> all() {
        return ALL;
    }

    /** The label with exactly this name, which {@code labels.txt} must have. */
    public static Label named(String name) {
        return Objects.requireNonNull(BY_NAME.get(name), name);
    }

    /** Empty for a label that means nothing to Slipway. */
    public static Optional<Label> find(String name) {
        String general = INDEX.matcher(name).replaceFirst("_0_");
        return ALL.stream().filter(label -> label.isNamed(general)).findFirst();
    }

    /** Returns the label that a field of {@code backup} stands for; empty for an unknown field. */
    public static Optional<Label> ofBackup(String field) {
        return find("SLIPWAY_BACKUP_" + field.toUpperCase(Locale.ROOT)).filter(Label::forUsers);
    }

    /** What is wrong with the names and values of these labels. */
    public static List<Mistake> check(Map<String, String> labels, boolean ofPort) {
        List<Mistake> mistakes = new ArrayList<>();
        labels.forEach((name, value) -> {
            Label label = hasOurPrefix(name) ? find(name).orElse(null) : null;
            if (label == null) {
                unknown(name).ifPresent(mistakes::add);
            } else if (label.ofPort() != ofPort) {
                String place = ofPort ? "the app or pod" : "a port";
                mistakes.add(
                        new Mistake(name, "has no effect here; move it to the labels of " + place, Optional.empty()));
            } else if (!label.accepts(value)) {
                mistakes.add(new Mistake(
                        name,
                        "is '" + shown(value) + "', " + effect(name) + "; expected " + label.expected(),
                        Optional.empty()));
            }
        });
        return mistakes;
    }

    /** The labels for ports that an app with so many does not have. */
    public static List<Mistake> beyond(int ports, Set<String> names) {
        List<Mistake> mistakes = new ArrayList<>();
        for (String name : names) {
            Matcher index = INDEX.matcher(name);
            if (name.startsWith("HAPROXY_") && index.find() && Integer.parseInt(index.group(1)) >= ports) {
                mistakes.add(new Mistake(
                        name,
                        "is for a port that does not exist, " + effect(name) + "; it has " + ports
                                + ", and they count from 0",
                        Optional.empty()));
            }
        }
        return mistakes;
    }

    private static Optional<Mistake> unknown(String name) {
        if (!hasOurPrefix(name) && !hasMisspeltPrefix(name)) {
            return Optional.empty();
        }
        Matcher index = INDEX.matcher(name);
        String port = index.find() ? index.group() : "_0_";
        Optional<String> nearest = Suggestions.nearest(
                shown(name),
                ALL.stream()
                        .filter(Label::forUsers)
                        .map(label -> label.name().replace("_0_", port))
                        .toList());
        String hint = nearest.map(near -> "; did you mean " + near + "?").orElse("; see docs/reference/definitions.md");
        return nearest.isEmpty() && !hasOurPrefix(name)
                ? Optional.empty()
                : Optional.of(new Mistake(name, "is unknown, " + effect(name) + hint, nearest));
    }

    private static boolean hasOurPrefix(String name) {
        return PREFIXES.stream().anyMatch(prefix -> name.startsWith(prefix + "_"));
    }

    private static boolean hasMisspeltPrefix(String name) {
        String letters = name.replace("_", "");
        int length = PREFIXES.get(0).length();
        return letters.length() > length
                && Suggestions.nearest(letters.substring(0, length), PREFIXES).isPresent();
    }

    private static String effect(String name) {
        return name.startsWith("HAPROXY_") ? "so edge does not serve it" : "and is ignored";
    }

    private static String shown(String text) {
        return EscapedText.line(text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...");
    }

    private static List<Label> read() {
        List<Label> all = new ArrayList<>();
        for (List<String> row : Rows.of("labels.txt", ";")) {
            String first = row.get(0);
            Pattern form = Pattern.compile(row.get(1), Pattern.DOTALL);
            for (String name : first.replaceFirst("^[-:]", "").split(" ")) {
                all.add(new Label(
                        name,
                        form,
                        row.get(2),
                        row.get(3),
                        row.size() > 4 ? row.get(4) : "",
                        first.startsWith(":"),
                        !first.startsWith("-")));
            }
        }
        return List.copyOf(all);
    }
}
