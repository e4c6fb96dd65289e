package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.client.Timeseries;
import io.slipway.client.json.Json;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Counts the rows of a file while they are converted. Written by one thread, read by any. */
public final class Summary {
    private static final int FIRST_POINTS = 5;
    private static final int SHOWN_REJECTIONS = 20;

    private static final int SHOWN_METRICS = 50;
    private static final int MANY_SERIES = 10_000;
    private static final long DAY_MS = 86_400_000;
    private static final long YEAR_1973_MS = 100_000_000_000L;

    private final List<Timeseries.Point> first = new ArrayList<>();
    private final List<Timeseries.Rejection> rejections = new ArrayList<>();

    private final Set<Integer> series = new HashSet<>();
    private final Set<String> metrics = new TreeSet<>();
    private long rows;
    private long points;
    private long rejected;
    private long repeatedHour;
    private long invalid;
    private String firstInvalid = "";
    private boolean droppedNanos;
    private Collisions.Count collisions = new Collisions.Count(0, 0);
    private long future;
    private long before1973;
    private long startMs = Long.MAX_VALUE;
    private long endMs = Long.MIN_VALUE;

    synchronized void add(List<Point> ofRow, Understanding file) {
        rows++;
        for (Point point : ofRow) {
            points++;
            startMs = Math.min(startMs, point.atMs());
            endMs = Math.max(endMs, point.atMs());
            future += point.atMs() > file.now().toEpochMilli() + DAY_MS ? 1 : 0;
            before1973 += file.hasEpochs() && point.atMs() >= 0 && point.atMs() < YEAR_1973_MS ? 1 : 0;
            if (first.size() < FIRST_POINTS) {
                first.add(shown(point));
            }
            if (metrics.size() < SHOWN_METRICS) {
                metrics.add(point.metric());
            }
            if (series.size() <= MANY_SERIES) {
                series.add(Series.of(point, file.layouts()).text().hashCode());
            }
        }
    }

    synchronized void finish(Collisions.Count count, boolean nanosDropped) {
        droppedNanos = nanosDropped;
        collisions = count;
    }

    synchronized boolean droppedNanos() {
        return droppedNanos;
    }

    synchronized Collisions.Count collisions() {
        return collisions;
    }

    synchronized void reject(long number, IllegalArgumentException problem) {
        rows++;
        rejected++;
        repeatedHour += problem instanceof RowMapper.RepeatedHourException ? 1 : 0;
        if (!(problem instanceof RowMapper.LeftOutException) && invalid++ == 0) {
            firstInvalid = "line " + number + ": " + problem.getMessage();
        }
        if (rejections.size() < SHOWN_REJECTIONS) {
            rejections.add(new Timeseries.Rejection(number, String.valueOf(problem.getMessage())));
        }
    }

    /** The rows with data that would be lost, in words; empty if there are none. */
    synchronized String invalidRows() {
        return invalid == 0
                ? ""
                : (invalid == 1 ? "1 row does not fit (" : invalid + " rows do not fit (such as ") + firstInvalid + ")";
    }

    /** Rows so far. */
    public synchronized long rows() {
        return rows;
    }

    /** Points so far; after the last row, without those that later ones replace. */
    public synchronized long points() {
        return points - collisions.same();
    }

    /** Rows that do not fit. */
    public synchronized long rejected() {
        return rejected;
    }

    /** Rows whose time occurs twice. */
    synchronized long repeatedHour() {
        return repeatedHour;
    }

    /** Why the first row did not fit; empty if all did. */
    public synchronized String firstRejection() {
        return rejections.isEmpty()
                ? ""
                : "line " + rejections.get(0).line() + ": " + rejections.get(0).reason();
    }

    /** Returns the counts so far. */
    public synchronized Timeseries.Result result() {
        return new Timeseries.Result(
                rows,
                points(),
                rejected,
                List.copyOf(rejections),
                List.copyOf(metrics),
                List.copyOf(first),
                points > 0 ? Instant.ofEpochMilli(startMs).toString() : "",
                points > 0 ? Instant.ofEpochMilli(endMs).toString() : "",
                warnings());
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (future > 0) {
            warnings.add(future + " points are in the future, up to " + Instant.ofEpochMilli(endMs)
                    + "; unless they are a forecast, check time-format");
        }
        if (collisions.same() > 0) {
            warnings.add(collisions.same() + " points are not counted, because later rows repeat or replace them");
        }
        if (series.size() > MANY_SERIES) {
            warnings.add("there are more than " + MANY_SERIES + " different combinations of tags, which makes queries"
                    + " slow; use fewer columns as tags");
        }
        if (before1973 > 0 && endMs > YEAR_1973_MS) {
            warnings.add(before1973 + " points are from the years 1970 to 1973; the times may have several units");
        }
        return warnings;
    }

    private static Timeseries.Point shown(Point point) {
        Value value = point.value();
        return new Timeseries.Point(
                point.metric(),
                Instant.ofEpochMilli(point.atMs()).toString(),
                Double.isFinite(value.asDouble()) ? Json.of(value.asDecimal()) : Json.of(value.text()),
                point.tags().values());
    }
}
