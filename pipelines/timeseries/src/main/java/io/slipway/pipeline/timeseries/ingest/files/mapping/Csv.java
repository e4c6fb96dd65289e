package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes fields of CSV as in RFC 4180. */
public final class Csv {
    /** The first columns of an export. */
    public static final List<String> EXPORT_COLUMNS = List.of("metric", "time", "value");

    /** The values that only an export can have. */
    static final Map<String, Double> NOT_FINITE =
            Map.of("NaN", Double.NaN, "+Inf", Double.POSITIVE_INFINITY, "-Inf", Double.NEGATIVE_INFINITY);

    /** Spreadsheets that divide at semicolons or tabs also start a cell within a field. */
    private static final String CELL = "(^|[;\\t\\r\\n])";

    private static final String FORMULA = "(?=['\"\\p{Zs}]*+[-=+@\uFF0D\uFF1D\uFF0B\uFF20])";
    private static final Pattern UNGUARDED = Pattern.compile(CELL + FORMULA);
    private static final Pattern GUARDED = Pattern.compile(CELL + "'" + FORMULA);
    private static final Pattern NEGATIVE = Pattern.compile("-\\d+(\\.\\d+)?");

    private Csv() {}

    /** Returns {@code text} as a field, with an apostrophe before all that a spreadsheet would take for a formula. */
    public static String exported(String text) {
        return quoted(
                NEGATIVE.matcher(text).matches()
                        ? text
                        : UNGUARDED.matcher(text).replaceAll("$1'"));
    }

    /** Whether a file with these columns is read as an export, which has its points exactly. */
    static boolean isExport(List<String> columns) {
        return columns.stream().limit(EXPORT_COLUMNS.size()).toList().equals(EXPORT_COLUMNS);
    }

    /** Removes the apostrophes of {@link #exported}. */
    static String imported(String text) {
        return text.indexOf('\'') < 0 ? text : GUARDED.matcher(text).replaceAll("$1");
    }

    /** Returns {@code text} as a field, in quotes if it would not be read back equal without them. */
    public static String quoted(String text) {
        boolean plain = text.isEmpty() || (!isSpace(text.charAt(0)) && !isSpace(text.charAt(text.length() - 1)));
        for (int i = 0; plain && i < text.length(); i++) {
            char c = text.charAt(i);
            plain = c != ',' && c != '"' && c != '\n' && c != '\r';
        }
        return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    private static boolean isSpace(char c) {
        return Character.isWhitespace(c) || c == '\u00A0' || c == '\uFEFF';
    }
}
