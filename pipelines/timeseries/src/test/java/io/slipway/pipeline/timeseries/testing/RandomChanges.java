package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Invents writes and deletions of {@link PlainMap#TRACK} that often meet, in two buckets around 1970. */
public final class RandomChanges {
    /** The last has events. */
    public static final List<String> SERIES = List.of("s=1", "s=10", "s=a\\,b", "kind=event");

    private static final List<Value> ODD = List.of(
            Value.of(Long.MAX_VALUE),
            Value.of(Long.MIN_VALUE),
            Value.of((1L << 53) + 1),
            Value.of(0x1p63),
            Value.of(Double.MIN_VALUE),
            Value.of(-Double.MAX_VALUE),
            Value.of(0.1 + 0.2),
            Value.of(0));

    private final Random random;

    public RandomChanges(Random random) {
        this.random = random;
    }

    /** A change of these series, which can be repeated. */
    public Consumer<Storage> next(List<String> series) {
        if (random.nextInt(4) > 0) {
            List<StoredPoint> points =
                    series.stream().flatMap(one -> points(one).stream()).toList();
            return storage -> StoreException.await(storage.write(PlainMap.TRACK, points));
        }
        if (series.size() == SERIES.size()) {
            Selection bucket = Selection.ALL.in(Bucket.of(time()));
            return storage -> storage.deleteInBucket(PlainMap.TRACK, bucket);
        }
        List<Deletion> deletions = series.stream().map(this::deletion).toList();
        return storage -> storage.delete(PlainMap.TRACK, deletions);
    }

    /** Some times of these series. */
    public Selection selection(List<String> series) {
        long startMs = time() - 50_000;
        return new Selection(startMs, startMs + random.nextInt(300_000), filter(series));
    }

    /** Matches these series, in one of the ways that a store treats differently. */
    public Predicate<Tags> filter(List<String> series) {
        List<String> values = series.stream()
                .map(text -> Tags.parse(text).get("s"))
                .filter(Objects::nonNull)
                .toList();
        boolean events = values.size() < series.size();
        return switch (random.nextInt(3)) {
            case 0 -> tags -> series.contains(tags.text());
            case 1 -> TagFilter.oneOf(Map.of("s", values), events);
            default -> new TagFilter(List.of(TagFilter.Condition.matching("s", values::contains, events)));
        };
    }

    private long time() {
        return 1000L * random.nextInt(-100, 100);
    }

    private List<StoredPoint> points(String series) {
        boolean many = random.nextInt(1000) == 0;
        int kind = random.nextInt(4);
        long atMs = time();
        List<StoredPoint> points = new ArrayList<>();
        for (int left = many ? 10_000 : random.nextInt(1, 30); left > 0; left--) {
            String detail = series.startsWith("kind") ? "id=" + random.nextInt(many ? 9999 : 3) : "";
            atMs += many ? random.nextInt(detail.isEmpty() ? 20 : 2) : 1000L * random.nextInt(-1, 3);
            points.add(StoredPoint.read(PlainMap.TRACK.metric(), Tags.parse(series), detail, atMs, value(kind))
                    .withVersion(detail.isEmpty() ? 0 : random.nextInt(1, 9)));
        }
        return points;
    }

    private Value value(int kind) {
        return switch (kind) {
            case 0 -> Value.of(random.nextInt(1000));
            case 1 -> Value.of(random.nextInt(-9999, 9999) / 100.0);
            case 2 -> Value.of(random.nextGaussian());
            default -> ODD.get(random.nextInt(ODD.size()));
        };
    }

    private Deletion deletion(String series) {
        boolean event = series.startsWith("kind");
        long firstMs = time();
        long lastMs = Math.min(Bucket.of(firstMs).lastMs(), firstMs + 1000L * random.nextInt(40));
        return switch (random.nextInt(3)) {
            case 0 -> Deletion.between(series, firstMs, lastMs);
            case 1 -> new Deletion(series, firstMs, "id=1", lastMs, "id=1", Deletion.ANY_VERSION);
            default ->
                Deletion.of(series, firstMs, event ? "id=0" : "", event ? random.nextInt(1, 9) : Deletion.ANY_VERSION);
        };
    }
}
