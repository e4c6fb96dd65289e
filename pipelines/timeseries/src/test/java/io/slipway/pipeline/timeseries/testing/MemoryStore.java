package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.ChunkStorage;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** The real storage of chunks on {@link MemoryTables}, or another storage. Thread-safe. */
public final class MemoryStore implements Store {
    private static final AtomicLong IDS = new AtomicLong();

    private final Storage storage;
    private final TreeSet<String> tagNames = new TreeSet<>();
    private final TreeSet<String> tagValues = new TreeSet<>();
    private final Set<String> unlisted = new HashSet<>();
    private Layouts layouts = Layouts.DEFAULTS;
    private long versionUs;

    public MemoryStore() {
        this(chunksOn(new MemoryTables(StorageFormat.SHARED_LOG)));
    }

    public MemoryStore(Storage storage) {
        this.storage = storage;
    }

    /** A storage that compacts on the thread that writes. */
    public static ChunkStorage chunksOn(ChunkTables tables) {
        return new ChunkStorage(
                tables, InstantSource.system(), IDS::incrementAndGet, Runnable::run, ChunkStorage.LOG_WEIGHT);
    }

    /** Compacts all that was written, and removes what that replaces. */
    public void compact() {
        Upkeep upkeep = ((ChunkStorage) storage).upkeep(Duration.ZERO, Duration.ZERO);
        while (upkeep.unsettled() > 0) {
            upkeep.run();
        }
    }

    /** Writes one point. */
    public void add(String metric, long atMs, Map<String, String> tags) {
        write(List.of(StoredPoint.of(new Point(metric, Tags.of(tags), atMs, Value.of(1)), layouts())));
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public synchronized CompletionStage<Void> write(List<StoredPoint> points) {
        points.stream().map(StoredPoint::series).distinct().forEach(series -> {
            Map<String, String> tags = Series.parse(series).tags().values();
            tagNames.addAll(tags.keySet());
            tagValues.addAll(tags.values());
        });
        points.forEach(point -> Tags.forEachName(point.detail(), tagNames::add));
        return storage.write(Track.group(points, Track::pointsOf));
    }

    @Override
    public synchronized CompletionStage<Void> writeSamples(Map<Track, Samples> tracks) {
        tracks.forEach((track, samples) -> {
            for (int i = 0; i < samples.size(); i++) {
                if (i == 0 || !samples.series(i).equals(samples.series(i - 1))) {
                    samples.series(i).tags().forEach((name, value) -> {
                        tagNames.add(name);
                        tagValues.add(value);
                    });
                }
            }
        });
        return storage.writeSamples(tracks);
    }

    @Override
    public CompletionStage<Void> writeEnds(List<StoredPoint> ends) {
        return storage.write(Track.group(ends, Track::endsOf));
    }

    @Override
    public synchronized List<String> tagNames() {
        return List.copyOf(tagNames);
    }

    @Override
    public synchronized List<String> tagValues() {
        return List.copyOf(tagValues);
    }

    @Override
    public synchronized long nextVersionUs() {
        return ++versionUs;
    }

    @Override
    public synchronized Layouts layouts() {
        return layouts;
    }

    @Override
    public synchronized void setLayout(String metric, Layout layout) {
        layouts = layouts.with(Map.of(metric, layout));
    }

    @Override
    public synchronized void unlist(String metric) {
        unlisted.add(metric);
    }

    @Override
    public synchronized List<String> listedMetrics() {
        return metricNames().stream()
                .filter(name -> !unlisted.contains(name) || hasPoints(name))
                .toList();
    }
}
