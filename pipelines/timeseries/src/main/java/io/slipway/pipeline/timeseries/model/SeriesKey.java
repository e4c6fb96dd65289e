package io.slipway.pipeline.timeseries.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Valid tags in the form that the log stores. A reader of requests makes it once for a series, and finds it again by
 * the bytes that the sender uses.
 *
 * @param text the {@link Tags#text} in UTF-8
 * @param hash the {@link Tags#hash} of that text
 * @param hasDetails whether a tag is one of the {@link Details}
 */
public record SeriesKey(byte[] text, long hash, boolean hasDetails) {
    /** @throws IllegalArgumentException if no point can have these tags */
    public static SeriesKey of(Tags tags) {
        Point.check(tags);
        return of(tags.text(), tags.get(Details.NANOS) != null || tags.get(Details.TEXT) != null);
    }

    static SeriesKey of(String text, boolean hasDetails) {
        return new SeriesKey(text.getBytes(StandardCharsets.UTF_8), Tags.hash(text), hasDetails);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SeriesKey key && Arrays.equals(text, key.text);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }

    public Tags tags() {
        return Tags.parse(new String(text, StandardCharsets.UTF_8));
    }
}
