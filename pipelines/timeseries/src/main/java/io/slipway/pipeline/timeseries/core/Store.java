package io.slipway.pipeline.timeseries.core;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Stores points. Writing is idempotent: a point written twice is one point. Thread-safe. */
public interface Store {
    /** Gets the points that are read. Returns false to stop. */
    @FunctionalInterface
    interface Reader {
        boolean accept(Tags series, String detail, long atMs, Value value);
    }

    /** Writes points of one series and bucket. The future completes when all are stored. */
    CompletionStage<Void> write(List<StoredPoint> points);

    /**
     * Passes the points of {@code metric} between two times, both inclusive, to {@code reader}: series by series, each
     * ordered by time. Only reads series whose tags match {@code filter}.
     */
    void read(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader);

    /** Records that a series has no value from the times of {@code ends} on. Their values mean nothing. */
    CompletionStage<Void> writeEnds(List<StoredPoint> ends);

    /** As {@link #read}, for what {@link #writeEnds} recorded. */
    void readEnds(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader);

    /** Removes the points and ends between two times, both inclusive, of the series that match {@code filter}. */
    void delete(String metric, long startMs, long endMs, Predicate<Tags> filter);

    /** Removes two points of one series and bucket, and those that {@link #read} has between them. */
    CompletionStage<Void> delete(StoredPoint first, StoredPoint last);

    /** Removes the points of a bucket that later ones correct ({@link Layout#identity}). Returns their number. */
    int removeSuperseded(String metric, Bucket bucket);

    /** A {@link StoredPoint#versionUs} that is higher than all that this store has returned. */
    long nextVersionUs();

    /** The layouts with which points have to be written now. */
    Layouts layouts();

    /** Sets the layout of a metric without points. Returns when all writers use it. */
    void setLayout(String metric, Layout layout);

    /** Whether {@code metric} has a point in {@code bucket}; the index also has buckets that were emptied. */
    default boolean hasPoints(String metric, Bucket bucket) {
        boolean[] found = {false};
        read(
                metric,
                bucket.startMs(),
                bucket.startMs() + Bucket.LENGTH_MS - 1,
                tags -> true,
                (series, detail, atMs, value) -> {
                    found[0] = true;
                    return false;
                });
        return found[0];
    }

    /** Whether {@code metric} has any point. */
    default boolean hasPoints(String metric) {
        return buckets(metric, Point.YEAR_1_MS, Point.YEAR_10000_MS).stream()
                .anyMatch(bucket -> hasPoints(metric, bucket));
    }

    /** Leaves {@code metric} out of {@link #listedMetrics} until it is found to have points. */
    void unlist(String metric);

    /** The {@link #metricNames} that users are offered: without metrics whose points they have deleted. */
    List<String> listedMetrics();

    /** The buckets between two times in which {@code metric} has points, the earliest first. */
    List<Bucket> buckets(String metric, long startMs, long endMs);

    /** How many of the points that this process has written were far in the future. */
    default long pointsInFuture() {
        return 0;
    }

    /** Names of all metrics, sorted. */
    List<String> metricNames();

    /** Names of all tags, sorted. */
    List<String> tagNames();

    /** All values of series tags, sorted. */
    List<String> tagValues();
}
