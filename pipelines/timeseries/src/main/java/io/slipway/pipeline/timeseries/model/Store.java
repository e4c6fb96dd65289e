package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The points of a keyspace, with their layouts and names. Throws {@link StoreException}s. Thread-safe. */
public interface Store {
    /** Gets the points that are read. Returns false to stop. */
    @FunctionalInterface
    interface Reader {
        boolean accept(Tags series, String detail, long atMs, Value value);
    }

    /** For reading and deleting. Points that are written there do not add their tags to the lists. */
    Storage storage();

    /** As {@link Storage#write}, for points of any metrics. */
    CompletionStage<Void> write(List<StoredPoint> points);

    /** The same for points and ends of metrics with the layout {@link Layout#PLAIN}. */
    CompletionStage<Void> writeSamples(Map<Track, Samples> tracks);

    /** Records that series have no value from the times of {@code ends} on. Their values mean nothing. */
    CompletionStage<Void> writeEnds(List<StoredPoint> ends);

    /**
     * Passes the points of {@code metric} between two times, both inclusive, to {@code reader}: by bucket, series and
     * time. Only reads series whose tags match {@code filter}.
     */
    default void read(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        read(Track.pointsOf(metric), new Selection(startMs, endMs, filter), reader);
    }

    private void read(Track track, Selection selection, Reader reader) {
        for (Bucket bucket : storage().buckets(track, selection.startMs(), selection.endMs())) {
            for (Cursor chunks = storage().scan(track, selection.in(bucket)); chunks.hasNext(); ) {
                Chunk chunk = chunks.next();
                Tags series = Tags.parse(chunk.series());
                Points points = chunk.points();
                for (int i = 0; i < points.size(); i++) {
                    if (!reader.accept(series, points.detail(i), points.time(i), points.value(i))) {
                        return;
                    }
                }
            }
        }
    }

    /** As {@link #read}, for what {@link #writeEnds} recorded. */
    default void readEnds(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        read(Track.endsOf(metric), new Selection(startMs, endMs, filter), reader);
    }

    /** Removes the points and ends between two times, both inclusive, of the series that match {@code filter}. */
    default void delete(String metric, long startMs, long endMs, Predicate<Tags> filter) {
        for (Track track : List.of(Track.pointsOf(metric), Track.endsOf(metric))) {
            for (Bucket bucket : storage().buckets(track, startMs, endMs)) {
                storage().deleteInBucket(track, new Selection(startMs, endMs, filter).in(bucket));
            }
        }
    }

    /** Removes the points of a bucket that later ones correct ({@link Layout#identity}). Returns their number. */
    default int removeSuperseded(String metric, Bucket bucket) {
        String identity = layouts().of(metric).identity();
        return identity == null
                ? 0
                : new SupersededPoints(storage(), Track.pointsOf(metric), bucket, Tags.escaped(identity)).remove();
    }

    /** A {@link StoredPoint#versionUs} that is higher than all that this store has returned. */
    long nextVersionUs();

    /** The layouts with which points have to be written now. */
    Layouts layouts();

    /** Sets the layout of a metric without points. Returns when all writers use it. */
    void setLayout(String metric, Layout layout);

    /** Whether {@code metric} has any point. */
    default boolean hasPoints(String metric) {
        return buckets(metric, Point.YEAR_1_MS, Point.YEAR_10000_MS).stream()
                .anyMatch(bucket -> storage()
                        .scan(Track.pointsOf(metric), Selection.ALL.in(bucket))
                        .hasNext());
    }

    /** Leaves {@code metric} out of {@link #listedMetrics} until it is found to have points. */
    void unlist(String metric);

    /** The {@link #metricNames} that users are offered: without metrics whose points they have deleted. */
    List<String> listedMetrics();

    /** The buckets between two times in which {@code metric} has or had points, the earliest first. */
    default List<Bucket> buckets(String metric, long startMs, long endMs) {
        return storage().buckets(Track.pointsOf(metric), startMs, endMs);
    }

    /** How many of the points that this process has written were far in the future. */
    default long pointsInFuture() {
        return 0;
    }

    /** Names of all metrics, sorted. */
    default List<String> metricNames() {
        return storage().metricNames();
    }

    /** Names of all tags, sorted. */
    List<String> tagNames();

    /** All values of series tags, sorted. */
    List<String> tagValues();
}
