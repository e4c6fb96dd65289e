package io.slipway.pipeline.timeseries.query.promql;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the words, numbers and texts of an expression one after the other. Not thread-safe. */
final class Tokens {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,12})(ms|[smhdwy])");
    private static final Pattern NUMBER =
            Pattern.compile("(?i)0x[0-9a-f]{1,15}|(\\d[\\d_]*\\.?\\d*|\\.\\d+)(e[+-]?\\d{1,5})?");

    private static final Pattern DURATIONS = Pattern.compile("(\\d{1,12}(ms|[smhdwy])){1,7}(?![\\w.])");

    /** What follows a backslash in Go's texts: a byte in octal or hexadecimal, or a code point. */
    private static final Pattern CODE =
            Pattern.compile("([0-3][0-7]{2})|x(\\p{XDigit}{2})|(u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})");

    private final String text;
    private int at;

    Tokens(String text) {
        this.text = text;
    }

    /** Milliseconds of a duration such as {@code 5m} or {@code 1h30m}; -1 if it is none. */
    static long duration(String text) {
        Matcher part = DURATION.matcher(text);
        long ms = 0;
        int end = 0;
        while (part.find() && part.start() == end) {
            long unit = switch (part.group(2)) {
                case "ms" -> 1;
                case "s" -> 1000;
                case "m" -> 60_000;
                case "h" -> 3_600_000;
                case "d" -> 86_400_000;
                case "w" -> 7 * 86_400_000L;
                default -> 365 * 86_400_000L;
            };
            ms = Math.addExact(ms, Math.multiplyExact(Long.parseLong(part.group(1)), unit));
            end = part.end();
        }
        return end == text.length() && end > 0 ? ms : -1;
    }

    IllegalArgumentException error(String problem) {
        return new Located(problem + " at position " + (at + 1) + " of: " + text);
    }

    /** Fails unless everything was read. */
    void end() {
        spaces();
        if (at < text.length()) {
            throw error("unexpected '" + text.substring(at) + "'");
        }
    }

    /** Skips spaces and comments. */
    private void spaces() {
        while (at < text.length() && (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == '#')) {
            int line = text.charAt(at) == '#' ? text.indexOf('\n', at) : at;
            at = line < 0 ? text.length() : line + 1;
        }
    }

    /** The next character, or 0 at the end. */
    char peek() {
        spaces();
        return at < text.length() ? text.charAt(at) : 0;
    }

    /** Reads {@code token} if it comes next. */
    boolean take(String token) {
        spaces();
        boolean found = text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    /** Reads {@code word} if it comes next as a whole word. Case is ignored, as in Prometheus' keywords. */
    boolean takeWord(String word) {
        int before = at;
        boolean found = word().equalsIgnoreCase(word);
        at = found ? at : before;
        return found;
    }

    void expect(String token) {
        if (!take(token)) {
            throw error("expected '" + token + "'");
        }
    }

    /** A name, which may be empty. */
    String word() {
        spaces();
        int from = at;
        while (at < text.length()
                && (Character.isLetterOrDigit(text.charAt(at)) || "_:.".indexOf(text.charAt(at)) >= 0)) {
            at++;
        }
        return text.substring(from, at);
    }

    /** A name, in quotes if it has other characters. */
    String name() {
        String name = isQuote(peek()) ? quoted() : word();
        if (name.isEmpty()) {
            throw error("expected a name");
        }
        return name;
    }

    static boolean isQuote(char c) {
        return c == '"' || c == '\'' || c == '`';
    }

    /** A number, or a duration in seconds. {@code expected} says in an error what it is for. */
    double number(String expected) {
        spaces();
        Matcher duration = DURATIONS.matcher(text).region(at, text.length());
        if (duration.lookingAt()) {
            at = duration.end();
            return duration(duration.group()) / 1000.0;
        }
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw error("'" + word() + "' is not " + expected + ";");
        }
        at = number.end();
        if (at < text.length() && Character.isLetterOrDigit(text.charAt(at))) {
            throw error(
                    "'" + text.substring(number.start(), at + 1) + "' is not a number, and not a duration such as 5m");
        }
        String digits = number.group().replace("_", "");
        return digits.regionMatches(true, 0, "0x", 0, 2)
                ? Long.parseLong(digits.substring(2), 16)
                : Double.parseDouble(digits);
    }

    String quoted() {
        char quote = peek();
        if (!isQuote(quote)) {
            throw error("expected a text in quotes");
        }
        var value = new ByteArrayOutputStream();
        at++;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            at += Character.charCount(c);
            if (c == quote) {
                return value.toString(StandardCharsets.UTF_8);
            }
            value.writeBytes(c == '\\' && quote != '`' && at < text.length() ? escaped() : utf8(c));
        }
        throw error("a text has no closing quote");
    }

    /** Reads what follows a backslash. Unlike in Go, any punctuation stands for itself. */
    private byte[] escaped() {
        Matcher code = CODE.matcher(text).region(at, text.length());
        if (code.lookingAt()) {
            at = code.end();
            int number = code.group(1) != null
                    ? Integer.parseInt(code.group(), 8)
                    : Integer.parseInt(code.group().substring(1), 16);
            return code.group(3) == null ? new byte[] {(byte) number} : utf8(number);
        }
        char c = text.charAt(at++);
        int control = "abfnrtv".indexOf(c);
        if (control < 0 && Character.isLetterOrDigit(c)) {
            throw error("unknown escape \\" + c + "; write \\\\" + c + ", or put the text in backticks;");
        }
        return utf8(control < 0 ? c : "\007\b\f\n\r\t\013".charAt(control));
    }

    private static byte[] utf8(int codePoint) {
        return Character.toString(codePoint).getBytes(StandardCharsets.UTF_8);
    }

    /** An error that names its position. */
    static final class Located extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private Located(String message) {
            super(message);
        }
    }
}
