package io.slipway.compose.file;

import io.slipway.yaml.Yaml;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compose's notations for numbers, sizes, times and booleans. Others give a {@code TextException}. */
public final class Quantities {
    private static final String DECIMAL = "([0-9]{1,15}(?:\\.[0-9]*)?|\\.[0-9]+)";
    private static final Pattern SIZE = Pattern.compile(DECIMAL + " ?([kmgt]?)i?b?");
    private static final Pattern TIME = Pattern.compile(DECIMAL + "(ns|us|ms|s|m|h|d|w)");
    private static final Map<String, Double> SECONDS =
            Map.of("ns", 1e-9, "us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0, "d", 86_400.0, "w", 604_800.0);

    private Quantities() {}

    /** False for null. */
    public static boolean flag(Yaml value) {
        return matching(value, "(?i)|true|false|yes|no|y|n|on|off", "true or false")
                .matches("(?i)true|yes|y|on");
    }

    /** A whole number that is not negative. */
    public static int count(Yaml value, int otherwise) {
        return value.isNull() ? otherwise : Integer.parseInt(matching(value, "[0-9]{1,9}", "a whole number"));
    }

    /** 0 for null. */
    public static BigDecimal decimal(Yaml value) {
        return value.isNull() ? BigDecimal.ZERO : new BigDecimal(matching(value, DECIMAL, "a number such as 0.5"));
    }

    /** Rounded up; 0 for null. */
    public static long mebibytes(Yaml value) {
        Matcher size = SIZE.matcher(value.text("0").toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw value.wrong("'" + value.text() + "' is not a size such as 512m");
        }
        return (long) Math.ceil(Double.parseDouble(size.group(1)) * Math.pow(1024, " kmgt".indexOf(size.group(2)) - 2));
    }

    /** Rounded up. */
    public static long seconds(Yaml value, long otherwise) {
        return value.isNull()
                ? otherwise
                : (long) Math.ceil(TIME.matcher(matching(value, "0|(" + TIME + "){1,8}", "a time such as 1m30s"))
                        .results()
                        .mapToDouble(
                                part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 1.0))
                        .sum());
    }

    /** Permissions as four octal digits. A number without quotes and without a leading 0 is decimal. */
    public static String mode(Yaml value) {
        boolean decimal = value.kind() == Yaml.Kind.PLAIN && value.text().matches("[1-9][0-9]{0,3}");
        return "%04o"
                .formatted(
                        decimal
                                ? Integer.parseInt(value.text())
                                : Integer.parseInt(
                                        matching(value, "(0o?)?[0-7]{1,4}", "a mode such as 0440")
                                                .replace("o", ""),
                                        8));
    }

    /** The ports of {@code 80} or {@code 8000-8010}. */
    public static List<Integer> ports(Yaml value) {
        String[] ends = matching(value, "[0-9]{1,5}(-[0-9]{1,5})?", "a port, or a range such as 8000-8010")
                .split("-", 2);
        int first = Integer.parseInt(ends[0]);
        int last = Integer.parseInt(ends[ends.length - 1]);
        if (first < 1 || first > last || last > Character.MAX_VALUE) {
            throw value.wrong("'" + value.text() + "' is not a port or a rising range from 1 to 65535");
        }
        return Stream.iterate(first, port -> port <= last, port -> port + 1).toList();
    }

    private static String matching(Yaml value, String pattern, String expected) {
        if (!value.text().matches(pattern)) {
            throw value.wrong("'" + value.text() + "' is not " + expected);
        }
        return value.text();
    }
}
