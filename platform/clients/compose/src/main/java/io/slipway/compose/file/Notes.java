package io.slipway.compose.file;

import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.words.Suggestions;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Collects what is not done as a file says. */
public final class Notes {
    private final Set<Note> notes =
            new TreeSet<>(Comparator.comparing((Note note) -> note.place().file())
                    .thenComparingInt(note -> note.place().line())
                    .thenComparing(Note::text));

    private record Note(Place place, String text) {}

    /** @param text what happens instead and what to do, without a full stop */
    public void add(Yaml about, String text) {
        notes.add(new Note(about.place(), EscapedText.line(text)));
    }

    /**
     * Notes each field of a mapping that its reader does not know, except for extensions.
     *
     * @param known names, separated by spaces
     */
    public void others(Yaml mapping, String known) {
        List<String> names = List.of(known.split(" "));
        mapping.fields().forEach((name, value) -> {
            if (!names.contains(name) && !name.startsWith("x-")) {
                add(
                        value,
                        "'" + name + "' is not supported and has no effect"
                                + Suggestions.nearest(name, names)
                                        .map(near -> "; the nearest supported name is '" + near + "'")
                                        .orElse(""));
            }
        });
    }

    /** Each as {@code file:line: text}, in the order of the files. */
    public List<String> lines() {
        return notes.stream().map(note -> note.place() + ": " + note.text()).toList();
    }
}
