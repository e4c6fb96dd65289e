package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.model.Value;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How numbers are written. */
enum Numbers {
    /** Without thousands separators: {@code 1234.5}. A comma is a problem, because its meaning is unknown. */
    PLAIN("plain", "(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d{1,3})?", '.'),
    /** With a decimal point: {@code 1,234.5}. */
    POINT("point", "[1-9]\\d{0,2}([, '\u00A0\u202F\u2019]\\d{3})+(\\.\\d*)?|\\d*(\\.\\d*)?([eE][+-]?\\d{1,3})?", '.'),
    /** With a decimal comma: {@code 1.234,5}. */
    COMMA("comma", "[1-9]\\d{0,2}([. '\u00A0\u202F\u2019]\\d{3})+(,\\d*)?|\\d*(,\\d*)?([eE][+-]?\\d{1,3})?", ',');

    private static final Set<String> MISSING = Set.of("", "-", "--", "null", "none", "na", "n/a", "#n/a", "nan", "?");
    /** Spreadsheets and texts also have a minus sign of its own, which is no hyphen. */
    private static final char MINUS = '\u2212';

    /** A currency before a number, or a unit behind it. A word needs a space, because 12A is rather a name. */
    private static final Pattern UNIT =
            Pattern.compile("[+\u2212-]?([A-Z]{0,2}\\p{Sc}).*\\d|[^\\p{L}]*\\d(?:\\h?([\\p{Sc}%\u2030]|\u00B0[CF]?)"
                    + "|\\h(\\p{L}[\\p{L}/\u00B2\u00B3]{0,7}))");

    private final String name;
    private final Pattern pattern;
    private final char point;

    Numbers(String name, String pattern, char point) {
        this.name = name;
        this.pattern = Pattern.compile("[+\u2212-]?(" + pattern + ")");
        this.point = point;
    }

    /** The name in options. */
    String option() {
        return name;
    }

    /** Whether {@code text} says that there is no value. */
    static boolean isMissing(String text) {
        return text.length() <= 4 && MISSING.contains(text.toLowerCase(java.util.Locale.ROOT));
    }

    /** What may be the unit of a number; empty if there is none. */
    static String unit(String text) {
        if (text.isEmpty()
                || (Character.isDigit(text.charAt(0)) && Character.isDigit(text.charAt(text.length() - 1)))) {
            return "";
        }
        Matcher unit = UNIT.matcher(text);
        return !unit.matches() ? "" : unit.group(unit.group(1) != null ? 1 : unit.group(2) != null ? 2 : 3);
    }

    /** Whether a unit is a sign such as $ or %, which only measurements have. */
    static boolean isSign(String unit) {
        return unit.codePoints()
                .anyMatch(c -> Character.getType(c) == Character.CURRENCY_SYMBOL || "%\u2030\u00B0".indexOf(c) >= 0);
    }

    /** Removes a unit before or behind a number. */
    static String without(String unit, String text) {
        int at = unit.isEmpty() ? -1 : text.indexOf(unit);
        if (at < 0) {
            return text;
        }
        String before = text.substring(0, at)
                .replace('\u00A0', ' ')
                .replace('\u202F', ' ')
                .strip();
        String behind =
                text.substring(at + unit.length()).replace('\u00A0', ' ').strip();
        return behind.isEmpty() || before.chars().noneMatch(Character::isDigit) ? before + behind : text;
    }

    /** The number in {@code text}, or null if it is none. */
    @Nullable
    Value parse(String text) {
        if (text.isEmpty() || !pattern.matcher(text).matches()) {
            return null;
        }
        String plain = text.replace(MINUS, '-');
        if (this != PLAIN) {
            var digits = new StringBuilder(text.length());
            for (int i = 0; i < plain.length(); i++) {
                char c = plain.charAt(i);
                if (c == point) {
                    digits.append('.');
                } else if ((c >= '0' && c <= '9') || c == '-' || c == '+' || c == 'e' || c == 'E') {
                    digits.append(c);
                }
            }
            plain = digits.toString();
        }
        try {
            return plain.length() <= 18 && plain.indexOf('.') < 0 && plain.indexOf('e') < 0 && plain.indexOf('E') < 0
                    ? Value.of(Long.parseLong(plain))
                    : Value.of(new BigDecimal(plain));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null; // only a sign or a point, or beyond a double
        }
    }
}
