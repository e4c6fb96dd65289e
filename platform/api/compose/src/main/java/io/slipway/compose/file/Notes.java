package io.slipway.compose.file;

import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.words.Suggestions;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects what is not done as a file says. A note is only for a harmless difference; any other is an error. */
public final class Notes {
    /** The field with Slipway's own settings. */
    public static final String EXTENSION = "x-slipway";

    private final Set<Note> notes =
            new TreeSet<>(Comparator.comparing((Note note) -> note.place().file())
                    .thenComparingInt(note -> note.place().line())
                    .thenComparing(Note::text));

    private final Set<String> errors = new LinkedHashSet<>();
    private final Set<Place> unknown = new HashSet<>();
    private final boolean collectsErrors;

    private record Note(Place place, String text) {}

    /** For a reading that ends at its first error. */
    public Notes() {
        this(false);
    }

    private Notes(boolean collectsErrors) {
        this.collectsErrors = collectsErrors;
    }

    /** For a reading that goes on after an error to find the others. Its result is then unusable. */
    public static Notes collectingErrors() {
        return new Notes(true);
    }

    /** Reads a part of a file. If errors are collected, a part that is wrong gets the substitute. */
    public <T> T attempt(Supplier<T> part, Supplier<T> substitute) {
        try {
            return part.get();
        } catch (TextException e) {
            fail(e);
            return substitute.get();
        }
    }

    /** Reads a part of a file that later parts can do without. */
    public void attempt(Runnable part) {
        try {
            part.run();
        } catch (TextException e) {
            fail(e);
        }
    }

    /** Collects an error, or else throws it. */
    public void fail(TextException error) {
        if (!collectsErrors) {
            throw error;
        }
        String message = String.valueOf(error.getMessage());
        if (unknown.stream().noneMatch(place -> message.startsWith(place + ":"))) {
            errors.add(message);
        }
    }

    /** Returns a value that an error has left incomplete. Later errors in its line would only follow from that one. */
    Yaml incomplete(Yaml value) {
        unknown.add(value.place());
        return value;
    }

    /** The collected errors, each as {@code file:line: text}. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** The end of a message about an unknown name; empty if no known one is similar. */
    public static String nearest(String name, Collection<String> known) {
        return Suggestions.nearest(name, known)
                .map(near -> "; the nearest name is '" + near + "'")
                .orElse("");
    }

    /** @param text what happens instead and what to do, without a full stop */
    public void add(Yaml about, String text) {
        notes.add(new Note(about.place(), EscapedText.line(text)));
    }

    /** Refuses each field of a mapping that its reader does not know, except for the extensions of other programs. */
    public void others(Yaml mapping, String known) {
        others(mapping, known, "");
    }

    /**
     * The same with exceptions.
     *
     * @param known names, separated by spaces
     * @param harmless fields of Compose without which a service does the same work; they get a note
     */
    public void others(Yaml mapping, String known, String harmless) {
        List<String> names = List.of(known.split(" "));
        List<String> idle = List.of(harmless.split(" "));
        mapping.fields().forEach((name, value) -> {
            if (names.contains(name) || (name.startsWith("x-") && !resemblesExtension(name))) {
                return;
            }
            if (idle.contains(name)) {
                add(value, "'" + name + "' is not supported and has no effect");
            } else if (name.startsWith("x-")) {
                fail(value.wrong("'" + name + "' would have no effect; "
                        + (names.contains(EXTENSION)
                                ? "did you mean '" + EXTENSION + "'?"
                                : "'" + EXTENSION + "' belongs directly into a service or a declared volume.")
                        + " An anchor can have a name such as " + EXTENSION + "-common"));
            } else {
                fail(value.wrong("'" + name + "' is unknown or not supported; "
                        + Suggestions.nearest(name, names)
                                .map(near -> "the nearest supported name is '" + near + "'")
                                .orElse("remove it")));
            }
        });
    }

    private static boolean resemblesExtension(String name) {
        return name.length() >= EXTENSION.length() - 1
                && !name.startsWith(EXTENSION + "-")
                && Suggestions.nearest(name, List.of(EXTENSION)).isPresent();
    }

    /** As {@link #lines}, for a terminal: equal notes are one line. */
    public List<String> summary() {
        return notes.stream()
                .collect(Collectors.groupingBy(Note::text, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Notes::folded)
                .toList();
    }

    private static String folded(List<Note> equal) {
        String others =
                equal.stream().skip(1).map(note -> note.place().toString()).collect(Collectors.joining(", "));
        return equal.get(0).place() + ": " + equal.get(0).text() + (others.isEmpty() ? "" : " (also " + others + ")");
    }

    /** Each as {@code file:line: text}, in the order of the files. */
    public List<String> lines() {
        return notes.stream().map(note -> note.place() + ": " + note.text()).toList();
    }
}
