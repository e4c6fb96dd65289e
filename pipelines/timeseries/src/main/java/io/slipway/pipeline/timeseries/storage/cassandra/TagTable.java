package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Writes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** The names of all tags, each with an empty value, and the values of series tags. Thread-safe. */
final class TagTable {
    private static final int BATCH_ROWS = 100;

    private final Cql cql;
    private final Written written = new Written();

    TagTable(Cql cql) {
        this.cql = cql;
    }

    /** Whether this process knows that it has the tags of a series. */
    boolean has(SeriesKey series) {
        return written.contains(series.hash());
    }

    /** Adds the tags of points. The future completes when all are written. */
    CompletableFuture<Void> add(List<StoredPoint> points) {
        Set<Long> added = new HashSet<>();
        LongPredicate isNew = hash -> !written.contains(hash) && added.add(hash);
        Map<String, List<String>> rows = new HashMap<>();
        BiConsumer<String, String> row = (tag, value) -> {
            if (isNew.test(Tags.hash("," + Tags.escaped(tag) + "=" + value))) {
                rows.computeIfAbsent(tag, key -> new ArrayList<>()).add(value);
            }
        };
        StoredPoint last = null;
        for (StoredPoint point : points) {
            if (!point.isBeside(last) && isNew.test(Tags.hash(Series.tagsOf(point.series())))) {
                Series.parse(point.series()).tags().forEach(row.andThen((tag, value) -> row.accept(tag, "")));
            }
            if (!point.detail().isEmpty() && isNew.test(point.detailNames())) {
                Tags.forEachName(point.detail(), tag -> row.accept(tag, ""));
            }
            last = point;
        }
        return write(rows).thenRun(() -> added.forEach(written::add));
    }

    private CompletableFuture<Void> write(Map<String, List<String>> rows) {
        List<Supplier<CompletableFuture<?>>> writes = new ArrayList<>();
        rows.forEach((tag, values) -> {
            for (int from = 0; from < values.size(); from += BATCH_ROWS) {
                List<String> some = values.subList(from, Math.min(values.size(), from + BATCH_ROWS));
                writes.add(() -> cql.start(
                        "INSERT INTO %s.tags (tag, value) VALUES (?, ?)",
                        insert -> BatchStatement.newInstance(
                                BatchType.UNLOGGED,
                                some.stream()
                                        .map(value -> insert.bind(tag, value))
                                        .toArray(BoundStatement[]::new))));
            }
        });
        return Writes.all(writes);
    }

    List<String> names() {
        return cql.sortedTexts("SELECT DISTINCT tag FROM %s.tags");
    }

    List<String> values() {
        return cql.sortedTexts("SELECT value FROM %s.tags");
    }
}
