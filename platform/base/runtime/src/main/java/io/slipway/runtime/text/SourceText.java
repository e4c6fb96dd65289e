package io.slipway.runtime.text;

import java.util.List;
import java.util.Optional;

/**
 * Text written by a user, decoded by {@link TextReader}: without a byte-order mark or NUL characters, and with {@code
 * \n} as line end.
 *
 * @param name the name of the text for messages, such as its file
 * @param text the whole text
 */
public record SourceText(String name, String text) {
    /** Its lines; the first one has number 1 in messages. */
    public List<String> lines() {
        return text.lines().toList();
    }

    /** The line of the character at {@code offset}, counted from 1. */
    public int line(int offset) {
        int line = 1;
        for (int i = text.indexOf('\n'); i >= 0 && i < offset; i = text.indexOf('\n', i + 1)) {
            line++;
        }
        return line;
    }

    /**
     * The first tab or unusual space outside comment lines ({@code #}). These are invisible, and a common reason why
     * formats with indentation cannot be parsed. Call it after a parser has found an error.
     */
    public Optional<TextException> unusualSpace() {
        boolean comment = false;
        boolean begun = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                comment = false;
                begun = false;
            } else if (!Characters.isBlank(c)) {
                comment |= !begun && c == '#';
                begun = true;
            } else if (c != ' ' && !comment) {
                return Optional.of(wrongAt(i, Characters.name(c) + "; write ordinary spaces"));
            }
        }
        return Optional.empty();
    }

    /** Creates an exception for the character at {@code offset}. */
    public TextException wrongAt(int offset, String cause) {
        return new TextException(name, line(offset), offset - text.lastIndexOf('\n', offset - 1), cause);
    }

    /** Creates an exception for the whole text. */
    public TextException wrong(String cause) {
        return new TextException(name, 0, 0, cause);
    }
}
