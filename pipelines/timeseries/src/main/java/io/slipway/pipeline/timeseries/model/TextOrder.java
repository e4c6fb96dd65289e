package io.slipway.pipeline.timeseries.model;

/** The order in which Cassandra keeps texts: by their bytes in UTF-8. Stored chunks depend on it. */
public final class TextOrder {
    private TextOrder() {}

    /** Compares two texts, such as details. */
    public static int compare(String left, String right) {
        return compare(left, right, -1);
    }

    /** Compares the tags of two series as their {@link Series#text}, which ends with a brace. */
    public static int compareSeries(String left, String right) {
        return left.equals(right) ? 0 : compare(left, right, '}');
    }

    private static int compare(String left, String right, int end) {
        int common = Math.min(left.length(), right.length());
        int at = 0;
        while (at < common && left.charAt(at) == right.charAt(at)) {
            at++;
        }
        return Integer.compare(
                at < left.length() ? left.codePointAt(at) : end, at < right.length() ? right.codePointAt(at) : end);
    }
}
