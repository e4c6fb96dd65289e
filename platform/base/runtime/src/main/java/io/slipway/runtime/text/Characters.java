package io.slipway.runtime.text;

import java.util.Locale;

/**
 * Describes characters that are invisible or look like others, which is a common problem in typed and pasted text.
 * Pure.
 */
public final class Characters {
    private Characters() {}

    /** The description of {@code codePoint}: {@code 'x'}, or its name if it is invisible or ambiguous. */
    public static String name(int codePoint) {
        if (codePoint > ' ' && codePoint < 0x7F) {
            return "'" + Character.toString(codePoint) + "'";
        }
        String name = switch (codePoint) {
            case ' ' -> "a space";
            case '\t' -> "a tab";
            case '\n' -> "the end of the line";
            case 0xFEFF -> "a byte-order mark";
            default -> {
                String known = Character.getName(codePoint);
                yield known == null ? "a character" : known.toLowerCase(Locale.ROOT);
            }
        };
        return codePoint < 0x7F && codePoint >= '\t' && codePoint <= ' '
                ? name
                : name + String.format(Locale.ROOT, " (U+%04X)", codePoint);
    }

    /** Whether the character is invisible: spaces of all kinds, marks, line ends. */
    public static boolean isBlank(int codePoint) {
        return Character.isWhitespace(codePoint)
                || Character.isSpaceChar(codePoint)
                || codePoint == 0xFEFF
                || codePoint == 0x200B
                || codePoint == 0x2060;
    }

    /**
     * Whether it is a typographic quotation mark, which word processors and web pages use instead of {@code "} or
     * {@code '}.
     */
    public static boolean isTypographicQuote(int codePoint) {
        return (codePoint >= 0x2018 && codePoint <= 0x201F) || codePoint == 0xAB || codePoint == 0xBB;
    }

    /** Removes invisible characters from both ends, including no-break spaces, which {@link String#strip} keeps. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }
}
