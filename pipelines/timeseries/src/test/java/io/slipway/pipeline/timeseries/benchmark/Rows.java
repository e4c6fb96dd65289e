package io.slipway.pipeline.timeseries.benchmark;

import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Parsed;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.PointJson;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.rows.Row;
import io.slipway.pipeline.timeseries.rows.RowReader;
import io.slipway.pipeline.timeseries.sample.CrimeGenerator;
import io.slipway.pipeline.timeseries.tables.Format;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** The rows for the benchmark, ordered by time. */
record Rows(List<Point> points, List<Message> messages, List<List<StoredPoint>> batches) {
    private static final int A_DAY = 700;
    private static final int BATCH = 100;
    private static final int HOSTS = 300;
    private static final long BEGIN_MS = 1_600_000_000_000L;

    /** The kind of rows. */
    enum Kind {
        /** Crimes with all fields, at the real rate in Chicago: wide rows of many series. */
        CRIMES,
        /** One value per host in turn: narrow rows, typical for monitoring. */
        READINGS;

        static Optional<Kind> named(String name) {
            return Arrays.stream(values())
                    .filter(kind -> kind.label().equals(name))
                    .findFirst();
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A point as it is in the topic. */
    record Message(String key, byte[] bytes) {}

    static Rows invent(Kind kind, int count) throws IOException {
        List<Point> points = kind == Kind.CRIMES ? crimes(count) : readings(count);
        points.sort(Comparator.comparingLong(Point::atMs));
        List<Message> messages = points.stream()
                .map(point -> new Message(Series.of(point, Layouts.DEFAULTS).text(), PointJson.encode(point)))
                .toList();
        return new Rows(points, messages, batched(points));
    }

    private static List<Point> readings(int count) {
        var random = new SplittableRandom(11);
        var points = new ArrayList<Point>(count);
        for (int i = 0; i < count; i++) {
            Tags host = Tags.of(Map.of("host", "host-%03d".formatted(i % HOSTS)));
            points.add(new Point("load", host, BEGIN_MS + i, Value.of(random.nextInt(10_000) / 100.0)));
        }
        return points;
    }

    private static List<Point> crimes(int count) throws IOException {
        var plan = new CrimeGenerator.Plan(count, 11, LocalDate.of(2020, 1, 1), Math.max(1, count / A_DAY), 0);
        byte[] file = String.join("\n", new CrimeGenerator(plan).lines()).getBytes(StandardCharsets.UTF_8);
        var points = new ArrayList<Point>(count);
        try (RowReader rows = Format.AUTO.open(new ByteArrayInputStream(file))) {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                points.add(((Parsed.Valid) row.parsed()).point());
            }
        }
        return points;
    }

    long bytesPerMessage() {
        return messages.stream().mapToLong(message -> message.bytes().length).sum() / messages.size();
    }

    private static List<List<StoredPoint>> batched(List<Point> points) {
        Map<String, List<StoredPoint>> open = new LinkedHashMap<>();
        var batches = new ArrayList<List<StoredPoint>>();
        // As the source sets them: Cassandra groups its files by these times, and stores their differences.
        long versionUs = System.currentTimeMillis() * 1000;
        for (Point point : points) {
            StoredPoint placed = StoredPoint.of(point, Layouts.DEFAULTS);
            if (Layouts.DEFAULTS.of(point.metric()).identity() != null) {
                placed = placed.withVersion(versionUs++);
            }
            String key = placed.series() + placed.bucket().startMs();
            List<StoredPoint> batch = open.computeIfAbsent(key, k -> new ArrayList<>(BATCH));
            batch.add(placed);
            if (batch.size() == BATCH) {
                batches.add(open.remove(key));
            }
        }
        batches.addAll(open.values());
        return batches;
    }
}
