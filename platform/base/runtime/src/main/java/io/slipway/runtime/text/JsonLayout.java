package io.slipway.runtime.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Valid JSON text with information that parsers do not return: duplicate names, and the line of each value. Paths have
 * the format of Marathon's errors, such as {@code /healthChecks(0)/portIndex}.
 */
public final class JsonLayout {
    /** The maximum nesting of lists and objects; Jackson's default. */
    public static final int DEPTH_MAX = 1000;

    /** Limits the reported duplicates: their lines have to be counted, and a text may contain nothing else. */
    static final int REPEATS_MAX = 20;

    private final SourceText text;
    private final List<Repeat> repeats;

    private JsonLayout(SourceText text, List<Repeat> repeats) {
        this.text = text;
        this.repeats = List.copyOf(repeats);
    }

    /**
     * A duplicate name in an object. Parsers silently use the last value.
     *
     * @param path the path of the value
     * @param firstLine the line of the previous value
     * @param line the line of the duplicate
     */
    public record Repeat(String path, int firstLine, int line) {
        /** A message without a full stop. */
        public String inWords() {
            return places() + "; the last one counts";
        }

        /** The same for a reader that refuses it. */
        public String asError() {
            return places() + "; remove one of them";
        }

        private String places() {
            String lines =
                    firstLine == line ? "twice in line " + line : "in line " + firstLine + " and in line " + line;
            return EscapedText.line(path) + " is given " + lines;
        }
    }

    /** @throws TextException if it is not one JSON value, with the position and what to do */
    public static JsonLayout of(SourceText text) {
        List<Repeat> repeats = new ArrayList<>();
        new JsonScanner(text, new JsonScanner.Listener() {
                    @Override
                    public void repeated(JsonScanner.Step step, int firstAt, int at) {
                        if (repeats.size() < REPEATS_MAX) {
                            repeats.add(new Repeat(step.path(), text.line(firstAt), text.line(at)));
                        }
                    }
                })
                .scan();
        return new JsonLayout(text, repeats);
    }

    /** The text. */
    public SourceText text() {
        return text;
    }

    /** The duplicate names, in order; the first {@value #REPEATS_MAX}. */
    public List<Repeat> repeats() {
        return repeats;
    }

    /**
     * The line of the value at {@code path}, or of its nearest parent that exists; the last one for duplicates. 0 if
     * there is only the whole text.
     */
    public int line(String path) {
        int[] found = {0, 0};
        new JsonScanner(text, new JsonScanner.Listener() {
                    @Override
                    public void value(JsonScanner.Step step, int at) {
                        String here = step.path();
                        boolean around = path.equals(here)
                                || (path.startsWith(here) && "/(".indexOf(path.charAt(here.length())) >= 0);
                        if (around && here.length() >= found[0]) {
                            found[0] = here.length();
                            found[1] = at;
                        }
                    }
                })
                .scan();
        return found[0] == 0 ? 0 : text.line(found[1]);
    }
}
