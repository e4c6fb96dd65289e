package io.slipway.runtime.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the messages for syntax errors in JSON: what is wrong, and what to write instead. Quotes at most a character
 * or a number with its unit, because the text may contain passwords.
 */
final class JsonErrorMessages {
    private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]*");
    private static final Pattern QUANTITY = Pattern.compile("[-+]?[0-9.]+ ?\\p{L}{1,3}(?![\\p{L}\\p{N}])");
    private static final Pattern YAML = Pattern.compile("(?:---|- |[\\p{L}_][\\w.-]*:(?:\\s|$))");

    private final SourceText written;
    private final String text;

    JsonErrorMessages(SourceText written) {
        this.written = written;
        this.text = written.text();
    }

    TextException tooDeep(int at) {
        return written.wrongAt(
                at,
                String.format(Locale.ROOT, "lists and objects are nested more than %,d deep", JsonLayout.DEPTH_MAX));
    }

    TextException afterTheEnd(int at) {
        return strange(at)
                .orElseGet(() -> written.wrongAt(
                        at,
                        "the JSON value ends before " + found(at) + "; remove the rest, or the bracket"
                                + " that ends it too early"));
    }

    TextException noValue(int at) {
        if (at == text.length()) {
            return atTheEnd("a value");
        }
        Optional<TextException> strange = strange(at);
        if (strange.isPresent()) {
            return strange.get();
        }
        if (isYaml(at)) {
            return written.wrongAt(at, "this is YAML; expected JSON");
        }
        char c = text.charAt(at);
        if (c == '<') {
            return written.wrongAt(at, "this is HTML or XML; expected JSON");
        }
        if (isClosing(c) && isComma(before(at))) {
            return trailingComma(at);
        }
        Matcher word = WORD.matcher(text).region(at, text.length());
        if (word.lookingAt()) {
            return written.wrongAt(at, unquoted(word.group()));
        }
        return c == '+' || c == '.' ? badNumber(at) : written.wrongAt(at, "expected a value, found " + found(at));
    }

    private static String unquoted(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> "'" + word + "' is not JSON; write true";
            case "false", "no", "off" -> "'" + word + "' is not JSON; write false";
            case "null", "none", "nil", "undefined" -> "'" + word + "' is not JSON; write null";
            case "nan", "infinity", "inf" -> "'" + word + "' is not JSON; expected a number";
            default -> "text without quotes; put it in double quotes";
        };
    }

    TextException noName(int at, int open) {
        if (at == text.length()) {
            return unclosed(open);
        }
        Optional<TextException> strange = strange(at);
        if (strange.isPresent()) {
            return strange.get();
        }
        if (isClosing(text.charAt(at)) && isComma(before(at))) {
            return trailingComma(at);
        }
        if (Character.isDigit(text.charAt(at)) && isComma(at - 1) && Character.isDigit(text.charAt(at - 2))) {
            return written.wrongAt(at - 1, "a comma in a number; write a decimal point");
        }
        return Character.isLetter(text.charAt(at))
                ? written.wrongAt(at, "a name without quotes; put it in double quotes")
                : written.wrongAt(at, "expected a name in double quotes, found " + found(at));
    }

    TextException noColon(int at, int open) {
        if (at == text.length()) {
            return unclosed(open);
        }
        return strange(at).orElseGet(() -> written.wrongAt(at, "expected a colon after the name, found " + found(at)));
    }

    TextException noComma(int at, int open) {
        if (at == text.length()) {
            return unclosed(open);
        }
        Optional<TextException> strange = strange(at);
        if (strange.isPresent()) {
            return strange.get();
        }
        char c = text.charAt(at);
        if (isClosing(c)) {
            return written.wrongAt(
                    at,
                    "'" + c + "' cannot end what begins with '" + text.charAt(open) + "' in line " + written.line(open)
                            + "; write '" + (text.charAt(open) == '{' ? '}' : ']') + "', or remove one");
        }
        int end = before(at);
        return c == '"' || Character.isLetterOrDigit(c) || c == '{' || c == '[' || c == '-'
                ? written.wrongAt(end, "a comma is missing after this value")
                : written.wrongAt(
                        at,
                        "expected a comma or the end of what begins in line " + written.line(open) + ", found "
                                + found(at));
    }

    TextException badNumber(int at) {
        if (isYaml(at)) {
            return written.wrongAt(at, "this is YAML; expected JSON");
        }
        Matcher quantity = QUANTITY.matcher(text).region(at, text.length());
        if (quantity.lookingAt()) {
            return written.wrongAt(
                    at, "'" + quantity.group() + "' is not a number; write the number alone, or text in double quotes");
        }
        return written.wrongAt(
                at,
                "not a valid number, such as 10, 0.5 or 1e3; text, such as dates and versions, needs"
                        + " double quotes");
    }

    TextException inText(int at, int open) {
        if (at == text.length() || text.charAt(at) == '\n') {
            return written.wrongAt(
                    open, "this text does not end on its line; add the quote, or write \\n for a new line");
        }
        String escape = text.charAt(at) == '\t' ? "\\t" : String.format(Locale.ROOT, "\\u%04x", (int) text.charAt(at));
        return written.wrongAt(at, Characters.name(text.charAt(at)) + " within text; write " + escape);
    }

    TextException badEscape(int at) {
        return written.wrongAt(at, "an invalid escape; write \\\\ for a backslash");
    }

    private TextException trailingComma(int at) {
        return written.wrongAt(before(at), "a comma before '" + text.charAt(at) + "'; remove it");
    }

    private TextException unclosed(int open) {
        return written.wrongAt(open, "'" + text.charAt(open) + "' is never closed; the text ends before that");
    }

    private TextException atTheEnd(String expected) {
        return written.wrongAt(text.length(), "the text ends where " + expected + " is expected");
    }

    /** Errors that are the same everywhere outside quotes. */
    private Optional<TextException> strange(int at) {
        int c = text.codePointAt(at);
        if (c == '#' || text.startsWith("//", at) || text.startsWith("/*", at)) {
            return Optional.of(written.wrongAt(at, "a comment, which JSON does not have; remove it"));
        }
        if (text.startsWith("```", at)) {
            return Optional.of(written.wrongAt(at, "a Markdown code fence; remove the lines with ```"));
        }
        if (c == '\'' || c == '`') {
            return Optional.of(written.wrongAt(at, Characters.name(c) + " as a quote; write a double quote"));
        }
        if (Characters.isTypographicQuote(c)) {
            return Optional.of(written.wrongAt(at, Characters.name(c) + "; write a plain double quote"));
        }
        return Characters.isBlank(c)
                ? Optional.of(written.wrongAt(at, Characters.name(c) + "; write an ordinary space"))
                : Optional.empty();
    }

    private boolean isYaml(int at) {
        return before(at) == at && YAML.matcher(text).region(at, text.length()).lookingAt();
    }

    private String found(int at) {
        return Characters.name(text.codePointAt(at));
    }

    private static boolean isClosing(char c) {
        return c == '}' || c == ']';
    }

    private boolean isComma(int at) {
        return at < text.length() && text.charAt(at) == ',';
    }

    /** The position of the last character before {@code at} that is not blank; {@code at} if there is none. */
    private int before(int at) {
        int before = at - 1;
        while (before >= 0 && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        return before < 0 ? at : before;
    }
}
