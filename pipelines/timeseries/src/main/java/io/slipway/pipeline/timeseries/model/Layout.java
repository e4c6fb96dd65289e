package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How the points of a metric are stored. Series tags make up the partition and are indexed; the other tags only tell
 * points apart. Series tags must not change while the metric has points: they would be stored a second time.
 *
 * @param seriesTags empty if all tags but the {@link Details} are series tags
 * @param identity the tag that names the subject of a point: of several points with the same value, only the last
 *     counts. Null if points are never corrected
 */
public record Layout(List<String> seriesTags, @Nullable String identity) {
    /** All tags are series tags. */
    public static final Layout PLAIN = new Layout(List.of(), null);

    /** @throws IllegalArgumentException if the identity is a series tag */
    public Layout {
        seriesTags = List.copyOf(new TreeSet<>(seriesTags));
        if (seriesTags.contains("") || "".equals(identity)) {
            throw new IllegalArgumentException("a tag name is empty, expected a name");
        }
        if (identity != null && (seriesTags.isEmpty() || seriesTags.contains(identity))) {
            throw new IllegalArgumentException(
                    "the identity '" + identity + "' would be a series tag; name other tags as the series tags");
        }
    }

    /** Whether it names the series tags. */
    public boolean hasDetail() {
        return !seriesTags.isEmpty();
    }

    /** Whether the tag {@code name} is a series tag. */
    public boolean isSeriesTag(String name) {
        return seriesTags.isEmpty() ? !Details.has(name) : seriesTags.contains(name);
    }
}
