package io.slipway.pipeline.timeseries.core;

import java.math.BigDecimal;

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
        BigDecimal value,
        long versionUs) {
    /** Creates a point whose version is the time of writing. */
    public StoredPoint(
            String metric, String series, Bucket bucket, long atMs, String detail, long detailNames, BigDecimal value) {
        this(metric, series, bucket, atMs, detail, detailNames, value, 0);
    }

    /** Returns a copy with another version. */
    public StoredPoint withVersion(long us) {
        return new StoredPoint(metric, series, bucket, atMs, detail, detailNames, value, us);
    }

    /** Adds the keys to {@code point}. */
    public static StoredPoint of(Point point, Layouts layouts) {
        var series = new StringBuilder(64);
        Tags.escapeTo(series, point.metric());
        series.append('{');
        int open = series.length();
        var detail = new StringBuilder(256);
        Layout layout = layouts.of(point.metric());
        for (var tag : point.tags().values().entrySet()) {
            boolean inSeries = layout.isSeriesTag(tag.getKey());
            append(inSeries ? series : detail, inSeries ? open : 0, tag.getKey(), tag.getValue());
        }
        series.append('}');
        return new StoredPoint(
                point.metric(),
                series.toString(),
                Bucket.of(point.atMs()),
                point.atMs(),
                detail.toString(),
                Tags.hashOfNames(detail),
                point.value().asDecimal());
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
                value.asDecimal());
    }

    /** The approximate size of this row on the wire. */
    public int sizeBytes() {
        return detail.length() + 40;
    }

    private static void append(StringBuilder out, int start, String name, String value) {
        if (out.length() > start) {
            out.append(',');
        }
        Tags.escapeTo(out, name);
        out.append('=');
        Tags.escapeTo(out, value);
    }
}
