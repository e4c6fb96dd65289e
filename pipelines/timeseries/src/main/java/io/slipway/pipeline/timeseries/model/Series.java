package io.slipway.pipeline.timeseries.model;

/**
 * A metric with the series tags of a point ({@link Layout}). Its text, such as {@code crimes{district=008,type=THEFT}},
 * is its key in the store.
 */
public record Series(String metric, Tags tags) {
    /** The series of {@code point}. */
    public static Series of(Point point, Layouts layouts) {
        return new Series(point.metric(), point.tags().filter(layouts.of(point.metric())::isSeriesTag));
    }

    /** The text for {@link #parse}. */
    public String text() {
        var out = new StringBuilder(metric.length() + tags.text().length() + 2);
        Tags.escapeTo(out, metric);
        return out.append('{').append(tags.text()).append('}').toString();
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws IllegalArgumentException if {@code text} has another format
     */
    public static Series parse(String text) {
        int open = openingBrace(text);
        if (open >= text.length() || !text.endsWith("}")) {
            throw new IllegalArgumentException("series '" + text + "': expected metric{tag=value,...}");
        }
        return new Series(
                Tags.unescape(text.substring(0, open)), Tags.parse(text.substring(open + 1, text.length() - 1)));
    }

    /** The {@link Tags#text} in a result of {@link #text}. */
    public static String tagsOf(String text) {
        return text.substring(openingBrace(text) + 1, text.length() - 1);
    }

    private static int openingBrace(String text) {
        int open = 0;
        while (open < text.length() && text.charAt(open) != '{') {
            open += text.charAt(open) == '\\' ? 2 : 1;
        }
        return open;
    }
}
