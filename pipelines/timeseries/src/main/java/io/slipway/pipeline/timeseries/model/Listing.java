package io.slipway.pipeline.timeseries.model;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What to list of some series: the values of a tag, or the names of their tags.
 *
 * @param tag null for the names
 */
public record Listing(@Nullable String tag) {
    /** The names of the tags, and {@link #SOME_SERIES}. */
    public static final Listing NAMES = new Listing(null);

    /** Is among the names if there is any series, also one without tags. No tag has this name. */
    public static final String SOME_SERIES = "";

    /** Passes what it lists of the series with this {@link Tags#text}. */
    public void of(String series, Consumer<String> found) {
        if (tag == null) {
            found.accept(SOME_SERIES);
            Tags.forEachName(series, found);
            return;
        }
        String value = Tags.find(Tags.escaped(tag), series);
        if (value != null) {
            found.accept(Tags.unescape(value));
        }
    }
}
