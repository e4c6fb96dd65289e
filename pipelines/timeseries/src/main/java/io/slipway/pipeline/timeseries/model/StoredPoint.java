package io.slipway.pipeline.timeseries.model;

import org.jspecify.annotations.Nullable;

/**
 * A point with the keys of the store: {@code (series, bucket)} is the partition, {@code (atMs, detail)} the row in it.
 *
 * @param series text of the {@link Series}
 * @param detail text of the tags that are not series tags
 * @param detailNames {@link Tags#hashOfNames} of {@code detail}
 * @param versionUs microseconds since 1970; of several points for the same subject, the one with the highest version
 *     counts. 0 for the time of writing
 */
public record StoredPoint(
        String metric,
        String series,
        Bucket bucket,
        long atMs,
        String detail,
        long detailNames,
        Value value,
        long versionUs) {
    /** The approximate size of a row on the wire, without its detail. */
    private static final int ROW_BYTES = 40;

    /** Creates a point whose version is the time of writing. */
    public StoredPoint(
            String metric, String series, Bucket bucket, long atMs, String detail, long detailNames, Value value) {
        this(metric, series, bucket, atMs, detail, detailNames, value, 0);
    }

    /** Returns a copy with another version. */
    public StoredPoint withVersion(long us) {
        return new StoredPoint(metric, series, bucket, atMs, detail, detailNames, value, us);
    }

    /** Another point with the same metric and tags. */
    public StoredPoint at(long otherMs, Value other) {
        return new StoredPoint(metric, series, Bucket.of(otherMs), otherMs, detail, detailNames, other);
    }

    /** Whether {@code other} has the same series and bucket. */
    public boolean isBeside(@Nullable StoredPoint other) {
        return other != null && bucket.startMs() == other.bucket.startMs() && series.equals(other.series);
    }

    /** Adds the keys to {@code point}. */
    public static StoredPoint of(Point point, Layouts layouts) {
        Series series = Series.of(point, layouts);
        Layout layout = layouts.of(point.metric());
        String detail = series.tags().size() == point.tags().size()
                ? ""
                : point.tags().filter(name -> !layout.isSeriesTag(name)).text();
        return new StoredPoint(
                point.metric(),
                series.text(),
                Bucket.of(point.atMs()),
                point.atMs(),
                detail,
                Tags.hashOfNames(detail),
                point.value());
    }

    /** The row that a {@link Store.Reader} got, with the keys under which it is stored. */
    public static StoredPoint read(String metric, Tags series, String detail, long atMs, Value value) {
        return new StoredPoint(
                metric,
                new Series(metric, series).text(),
                Bucket.of(atMs),
                atMs,
                detail,
                Tags.hashOfNames(detail),
                value);
    }

    /** The approximate size of this row on the wire. */
    public int sizeBytes() {
        return detail.length() + ROW_BYTES;
    }
}
