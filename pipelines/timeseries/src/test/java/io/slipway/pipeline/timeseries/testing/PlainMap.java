package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.RowStorage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The points of one metric in a sorted map: what every storage must behave like. Tags must be ASCII. */
public final class PlainMap implements Storage, RowStorage {
    public static final Track TRACK = Track.pointsOf("m");

    private record Key(String series, long atMs, String detail) {}

    private final TreeMap<Key, StoredPoint> points = new TreeMap<>(Comparator.comparing((Key key) -> key.series + "}")
            .thenComparingLong(Key::atMs)
            .thenComparing(Key::detail));
    private final TreeMap<Bucket, Set<String>> everWritten = new TreeMap<>();
    private boolean exists = true;

    /** All that a storage has in a selection, in its order. */
    public static List<List<Object>> read(PointSource storage, Selection selection) {
        List<List<Object>> all = new ArrayList<>();
        storage.scan(TRACK, selection).forEach((tags, chunk) -> {
            Points points = chunk.points();
            for (int i = 0; i < points.size(); i++) {
                all.add(List.of(chunk.series(), points.time(i), points.detail(i), points.value(i)));
            }
        });
        return all;
    }

    /** What {@link #read} should return. */
    public List<List<Object>> expected(Selection selection) {
        return selected(TRACK, selection)
                .map(one -> List.<Object>of(Series.tagsOf(one.series()), one.atMs(), one.detail(), one.value()))
                .toList();
    }

    /** What {@link PointSource#list} should return for a selection of whole buckets. */
    public Set<String> expected(Selection selection, Listing listing) {
        Set<String> found = new HashSet<>();
        selected(TRACK, selection).forEach(one -> listing.of(Series.tagsOf(one.series()), found::add));
        return found;
    }

    private Stream<StoredPoint> selected(Track track, Selection selection) {
        return points.values().stream()
                .filter(one -> track.equals(TRACK)
                        && one.atMs() >= selection.startMs()
                        && one.atMs() <= selection.endMs()
                        && selection.matches(Series.tagsOf(one.series())));
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> more) {
        for (StoredPoint point : more) {
            everWritten
                    .computeIfAbsent(point.bucket(), bucket -> new HashSet<>())
                    .add(Series.tagsOf(point.series()));
            points.merge(
                    new Key(Series.tagsOf(point.series()), point.atMs(), point.detail()),
                    point,
                    (before, now) -> before.versionUs() > now.versionUs() ? before : now);
        }
        return exists
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(StoreException.retry("dropped"));
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        if (!exists) {
            throw StoreException.retry("dropped");
        }
        return Cursor.of(selected(track, selection)
                .map(point -> {
                    var one = new Points.Builder(1);
                    one.add(point.atMs(), point.value(), point.detail(), point.versionUs());
                    return new Chunk.Unpacked(Series.tagsOf(point.series()), one.build());
                })
                .toList());
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        return buckets(track, selection.startMs(), selection.endMs()).stream()
                .flatMap(bucket -> everWritten.getOrDefault(bucket, Set.of()).stream())
                .filter(series -> track.equals(TRACK) && selection.matches(series))
                .collect(Collectors.toSet());
    }

    @Override
    public void delete(Track track, List<Deletion> deletions) {
        for (Deletion one : deletions) {
            var last = new Key(one.series(), one.lastMs(), Objects.requireNonNullElse(one.lastDetail(), "~"));
            points.subMap(new Key(one.series(), one.firstMs(), one.firstDetail()), true, last, true)
                    .values()
                    .removeIf(point -> point.versionUs() <= one.versionUs());
        }
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        return List.copyOf(everWritten.navigableKeySet().subSet(Bucket.of(startMs), true, Bucket.of(endMs), true));
    }

    @Override
    public List<String> metricNames() {
        return List.of(TRACK.metric());
    }

    @Override
    public boolean exists() {
        return exists;
    }

    @Override
    public void drop() {
        exists = false;
    }
}
