package io.slipway.runtime.text;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Escapes text of users and programs for terminals and logs. Nothing in the result can colour, move, hide or reverse
 * the text around it. Pure.
 */
public final class EscapedText {
    /** Escape sequences of terminals: those with parameters, those with a text, and short ones. */
    private static final Pattern TERMINAL =
            Pattern.compile("(?:\u001b\\[|\u009b)[0-?]*[ -/]*[@-~]|\u001b\\][^\u0007\u001b]*(?:\u0007|\u001b\\\\)"
                    + "|\u001b[ -/]*[0-Z\\\\^-~]");

    private EscapedText() {}

    /** {@code text} on one line, with escaped control characters, such as <code>&#92;u001b</code>. */
    public static String line(String text) {
        return written(text, false);
    }

    /** A line of a program's output: without colours, with tabs, otherwise as in {@link #line}. */
    public static String output(String text) {
        return written(
                text.indexOf('\u001b') < 0 && text.indexOf('\u009b') < 0
                        ? text
                        : TERMINAL.matcher(text).replaceAll(""),
                true);
    }

    private static String written(String text, boolean tabs) {
        int first = 0;
        while (first < text.length() && isShown(text.charAt(first), tabs)) {
            first++;
        }
        if (first == text.length()) {
            return text;
        }
        StringBuilder legible = new StringBuilder(text.length() + 16).append(text, 0, first);
        for (int i = first; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isShown(c, tabs)) {
                legible.append(c);
            } else {
                legible.append(
                        switch (c) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> String.format(Locale.ROOT, "\\u%04x", (int) c);
                        });
            }
        }
        return legible.toString();
    }

    /** Not shown are control characters, line ends and characters that change the writing direction. */
    private static boolean isShown(char c, boolean tabs) {
        if (c >= ' ' && c < 0x7F) {
            return true;
        }
        return c == '\t'
                ? tabs
                : !Character.isISOControl(c)
                        && c != 0x2028
                        && c != 0x2029
                        && !(c >= 0x202A && c <= 0x202E)
                        && !(c >= 0x2066 && c <= 0x2069)
                        && c != 0x200E
                        && c != 0x200F;
    }
}
