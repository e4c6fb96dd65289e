package io.slipway.pipeline.timeseries.ingest.kafka.letters;

import io.slipway.client.Timeseries;
import io.slipway.pipeline.timeseries.ingest.kafka.Letter;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the points of some dead letters, without passing them through the user's topic.
 *
 * <p>A point with an identity gets the version of its message, so later corrections win. For other points nobody knows
 * whether a stored value is older or newer than the letter: if they differ, the letter stays open until the user
 * decides. For one use.
 */
final class Replay {
    private static final int MAX_IN_FLIGHT = 32;
    private static final int BATCH_ROWS = 100;

    private final Store store;
    private final Function<byte @Nullable [], List<Point>> mapping;
    private final boolean overwrite;
    private final Map<Key, Candidate> points = new LinkedHashMap<>();
    private final Map<Integer, String> reasons = new TreeMap<>();
    private int handled;
    private int conflicts;

    /** Of the points with the same key, only the last counts. */
    private record Key(String subject, long atMs, String detail) {
        static Key ofRow(StoredPoint point) {
            return new Key(point.series(), point.atMs(), point.detail());
        }
    }

    /** @param letter the index of its letter */
    private record Candidate(StoredPoint point, int letter) {}

    private record Place(String metric, Bucket bucket) {}

    /** @param mapping throws {@link IllegalArgumentException} with the reason why a message does not fit */
    Replay(Store store, Function<byte @Nullable [], List<Point>> mapping, boolean overwrite) {
        this.store = store;
        this.mapping = mapping;
        this.overwrite = overwrite;
    }

    /**
     * Returns the letters that stay open, with their present reasons.
     *
     * @throws StoreException if the store is not available
     */
    List<Letter> run(List<Letter> given) {
        List<Letter> letters = given.stream().sorted(Letter.AS_SENT).toList();
        handled = letters.size();
        Layouts layouts = store.layouts();
        for (int i = 0; i < letters.size(); i++) {
            add(letters.get(i), i, layouts);
        }
        points.values().stream()
                .collect(Collectors.groupingBy(
                        one -> new Place(one.point().metric(), one.point().bucket())))
                .forEach((place, all) -> {
                    boolean versioned = layouts.of(place.metric()).identity() != null;
                    write(versioned || overwrite ? all : notStored(place.metric(), all), BATCH_ROWS);
                    if (versioned) {
                        store.removeSuperseded(place.metric(), place.bucket());
                    }
                });
        return reasons.entrySet().stream()
                .map(one -> letters.get(one.getKey()).because(one.getValue()))
                .toList();
    }

    Timeseries.Replayed outcome(long left) {
        return new Timeseries.Replayed(handled - reasons.size(), reasons.size() - conflicts, conflicts, left);
    }

    private void add(Letter letter, int index, Layouts layouts) {
        if (!letter.program().equals("sink") || letter.value() == null) {
            reasons.put(index, letter.reason()); // a row of a file, or a message that was too large to keep
            return;
        }
        try {
            for (Point point : mapping.apply(letter.value())) {
                StoredPoint row = StoredPoint.of(point, layouts);
                String identity = layouts.of(point.metric()).identity();
                String subject = identity == null ? null : point.tags().get(identity);
                Key key = subject == null
                        ? Key.ofRow(row)
                        : new Key(point.metric(), row.bucket().startMs(), subject);
                // Just before its time, so that it loses against a stored message of the same millisecond.
                points.put(key, new Candidate(identity == null ? row : row.withVersion(letter.versionUs() - 1), index));
            }
        } catch (IllegalArgumentException e) {
            reasons.put(index, String.valueOf(e.getMessage()));
        }
    }

    private List<Candidate> notStored(String metric, List<Candidate> all) {
        Map<Key, Candidate> missing = new LinkedHashMap<>();
        all.forEach(one -> missing.put(Key.ofRow(one.point()), one));
        Set<Tags> series = all.stream()
                .map(one -> Series.parse(one.point().series()).tags())
                .collect(Collectors.toSet());
        var times = all.stream().mapToLong(one -> one.point().atMs()).summaryStatistics();
        store.read(metric, times.getMin(), times.getMax(), series::contains, (tags, detail, atMs, value) -> {
            Candidate same = missing.remove(new Key(new Series(metric, tags).text(), atMs, detail));
            if (same != null && !same.point().value().equals(value) && !reasons.containsKey(same.letter())) {
                conflicts++;
                reasons.put(
                        same.letter(),
                        same.point().series() + " at " + Instant.ofEpochMilli(atMs) + " is stored with the value "
                                + value + ", which may be a later correction");
            }
            return true;
        });
        return List.copyOf(missing.values());
    }

    private void write(List<Candidate> all, int batchRows) {
        List<List<Candidate>> batches =
                all.stream().collect(Collectors.groupingBy(one -> one.point().series())).values().stream()
                        .flatMap(series -> parts(series, batchRows).stream())
                        .toList();
        for (List<List<Candidate>> round : parts(batches, MAX_IN_FLIGHT)) {
            List<CompletionStage<Void>> writes = round.stream()
                    .map(batch ->
                            store.write(batch.stream().map(Candidate::point).toList()))
                    .toList();
            for (int i = 0; i < round.size(); i++) {
                await(round.get(i), writes.get(i));
            }
        }
    }

    private static <T> List<List<T>> parts(List<T> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
                .toList();
    }

    /** A refused batch is written point by point, so that only the letters of refused points stay open. */
    private void await(List<Candidate> batch, CompletionStage<Void> write) {
        try {
            write.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof StoreException failure)) {
                throw e;
            }
            if (failure.kind() != StoreException.Kind.REFUSED) {
                throw failure;
            }
            if (batch.size() > 1) {
                write(batch, 1);
            } else {
                reasons.putIfAbsent(batch.get(0).letter(), String.valueOf(failure.getMessage()));
            }
        }
    }
}
