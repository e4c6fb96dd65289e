package io.slipway.runtime.text;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Scans JSON text and reports the positions of its values to a listener. It is as strict as RFC 8259, and knows at each
 * character what is expected, so that {@link JsonErrorMessages} can describe the error. Creates no values. Used once.
 */
final class JsonScanner {
    /** Parsers also refuse longer numbers. */
    private static final int DIGITS_MAX = 1000;

    private final SourceText written;
    private final String text;
    private final Listener listener;
    private final JsonErrorMessages faults;
    private int at;

    JsonScanner(SourceText written, Listener listener) {
        this.written = written;
        this.text = written.text();
        this.listener = listener;
        this.faults = new JsonErrorMessages(written);
    }

    /** Receives the elements in the order of the text. */
    interface Listener {
        /** A value starts. */
        default void value(Step step, int at) {}

        /** An object has a duplicate name, that of {@code step}. */
        default void repeated(Step step, int firstAt, int at) {}
    }

    /**
     * The path to a value.
     *
     * @param above the list or object that contains it; null for the whole text
     * @param name in the object; null in a list
     * @param index in the list
     */
    record Step(@Nullable Step above, @Nullable String name, int index) {
        String path() {
            if (above == null) {
                return "";
            }
            return above.path() + (name == null ? "(" + index + ")" : "/" + name);
        }
    }

    /** @throws TextException at the first error */
    void scan() {
        blanks();
        if (at == text.length()) {
            throw written.wrong("it is empty; expected JSON");
        }
        value(new Step(null, null, 0), 0);
        blanks();
        if (at < text.length()) {
            throw faults.afterTheEnd(at);
        }
    }

    private void blanks() {
        while (at < text.length() && " \n\t\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private boolean next(char wanted) {
        if (at < text.length() && text.charAt(at) == wanted) {
            at++;
            return true;
        }
        return false;
    }

    private boolean digit() {
        if (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
            return true;
        }
        return false;
    }

    private void value(Step step, int depth) {
        listener.value(step, at);
        char c = at < text.length() ? text.charAt(at) : '\0';
        if (c == '{' || c == '[') {
            if (depth == JsonLayout.DEPTH_MAX) {
                throw faults.tooDeep(at);
            }
            if (c == '{') {
                object(step, depth + 1);
            } else {
                list(step, depth + 1);
            }
        } else if (c == '"') {
            string();
        } else if (c == '-' || (c >= '0' && c <= '9')) {
            number();
        } else {
            literal();
        }
    }

    private void object(Step step, int depth) {
        int open = at++;
        Map<String, Integer> names = new HashMap<>();
        blanks();
        if (next('}')) {
            return;
        }
        do {
            blanks();
            int nameAt = at;
            if (at == text.length() || text.charAt(at) != '"') {
                throw faults.noName(at, open);
            }
            String name = string();
            Step inner = new Step(step, name, 0);
            Integer before = names.put(name, nameAt);
            if (before != null) {
                listener.repeated(inner, before, nameAt);
            }
            blanks();
            if (!next(':')) {
                throw faults.noColon(at, open);
            }
            blanks();
            value(inner, depth);
            blanks();
        } while (next(','));
        if (!next('}')) {
            throw faults.noComma(at, open);
        }
    }

    private void list(Step step, int depth) {
        int open = at++;
        blanks();
        if (next(']')) {
            return;
        }
        int index = 0;
        do {
            blanks();
            value(new Step(step, null, index++), depth);
            blanks();
        } while (next(','));
        if (!next(']')) {
            throw faults.noComma(at, open);
        }
    }

    private void literal() {
        for (String word : new String[] {"true", "false", "null"}) {
            if (text.startsWith(word, at) && !isWord(at + word.length())) {
                at += word.length();
                return;
            }
        }
        throw faults.noValue(at);
    }

    private void number() {
        int begin = at;
        next('-');
        boolean whole = next('0') || digits();
        boolean fraction = !next('.') || digits();
        boolean exponent = true;
        if (next('e') || next('E')) {
            if (!next('+')) {
                next('-');
            }
            exponent = digits();
        }
        boolean ended = at == text.length() || (!isWord(at) && "+-:".indexOf(text.charAt(at)) < 0);
        if (!whole || !fraction || !exponent || !ended || at - begin > DIGITS_MAX) {
            throw faults.badNumber(begin);
        }
    }

    private boolean digits() {
        boolean any = false;
        while (digit()) {
            any = true;
        }
        return any;
    }

    private boolean isWord(int offset) {
        return offset < text.length() && (Character.isLetterOrDigit(text.charAt(offset)) || text.charAt(offset) == '.');
    }

    /** Returns the decoded text, which is needed to compare names. */
    private String string() {
        int open = at++;
        @Nullable StringBuilder unescaped = null;
        int plain = at;
        while (at < text.length() && text.charAt(at) != '"') {
            char c = text.charAt(at);
            if (c < ' ') {
                throw faults.inText(at, open);
            }
            if (c == '\\') {
                unescaped = unescaped == null ? new StringBuilder() : unescaped;
                unescaped.append(text, plain, at).append(escape());
                plain = at;
            } else {
                at++;
            }
        }
        if (at == text.length()) {
            throw faults.inText(at, open);
        }
        String rest = text.substring(plain, at++);
        return unescaped == null ? rest : unescaped.append(rest).toString();
    }

    private char escape() {
        int begin = at;
        at += 2;
        char c = begin + 1 < text.length() ? text.charAt(begin + 1) : '\0';
        int kind = "\"\\/bfnrt".indexOf(c);
        if (kind >= 0) {
            return "\"\\/\b\f\n\r\t".charAt(kind);
        }
        int code = 0;
        for (int i = 0; c == 'u' && i < 4; i++) {
            int digit = at < text.length() ? Character.digit(text.charAt(at++), 16) : -1;
            code = digit < 0 || code < 0 ? -1 : code * 16 + digit;
        }
        if (c != 'u' || code < 0) {
            throw faults.badEscape(begin);
        }
        return (char) code;
    }
}
