package io.slipway.pipeline.timeseries.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The name of a tag at its place in the messages of a metric. Messages mostly have the same names, so each remembers
 * the one that followed it last, which then needs no parsing and no checks. Not thread-safe.
 */
final class TagName {
    /** The name with its quotes, the colon, and the quote that opens the value. */
    private final byte[] json;

    private final byte[] text;
    private final Layout layout;
    private final boolean inSeries;
    private final long detailNames;
    private @Nullable TagName next;

    private TagName(byte[] json, byte[] text, Layout layout, boolean inSeries, long detailNames) {
        this.json = json;
        this.text = text;
        this.layout = layout;
        this.inSeries = inSeries;
        this.detailNames = detailNames;
    }

    /** The place before the first tag. */
    static TagName start(Layout layout) {
        return new TagName(new byte[] {'"', '"', ':', '"'}, new byte[0], layout, false, 0);
    }

    /** The name at {@code at}; null unless it is plain, greater than this one, and has a text as its value. */
    @Nullable
    TagName following(byte[] message, int at) {
        TagName known = next;
        if (known != null) {
            int end = at + known.json.length;
            if (end <= message.length && Arrays.equals(message, at, end, known.json, 0, known.json.length)) {
                return known;
            }
        }
        next = parse(message, at);
        return next;
    }

    private @Nullable TagName parse(byte[] message, int at) {
        if (at >= message.length || message[at] != '"') {
            return null;
        }
        int from = at + 1;
        int to = TagText.plainEnd(message, from);
        boolean opensText =
                to + 2 < message.length && message[to] == '"' && message[to + 1] == ':' && message[to + 2] == '"';
        // The comparison also rejects an empty name.
        if (!opensText || Arrays.compare(message, from, to, json, 1, 1 + length()) <= 0) {
            return null;
        }
        byte[] escaped = TagText.name(message, from);
        boolean series = layout.isSeriesTag(new String(message, from, to - from, StandardCharsets.US_ASCII));
        long names = series ? detailNames : Tags.hashOfNames(detailNames, escaped, 0, escaped.length);
        return new TagName(Arrays.copyOfRange(message, at, to + 3), escaped, layout, series, names);
    }

    /** The length of the name. */
    int length() {
        return json.length - 4;
    }

    /** The distance from its first quote to its value in a message. */
    int jsonLength() {
        return json.length;
    }

    /** The escaped name with its {@code =}, as in {@link Tags#text}. */
    byte[] text() {
        return text;
    }

    boolean inSeries() {
        return inSeries;
    }

    /** {@link Tags#hashOfNames} of the tags up to this one that are not series tags. */
    long detailNames() {
        return detailNames;
    }
}
