package io.slipway.pipeline.timeseries.benchmark;

import io.slipway.pipeline.timeseries.ingest.files.formats.Row;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.sample.CrimeGenerator;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** A file with one point in each line, as JSON, ordered by time. */
record Rows(Path file, int count) {
    private static final int A_DAY = 700;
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

    static Rows invent(Kind kind, int count, Path file) throws IOException {
        List<Point> points = kind == Kind.CRIMES ? crimes(count) : readings(count);
        points.sort(Comparator.comparingLong(Point::atMs));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            for (Point point : points) {
                out.write(PointJson.encode(point));
                out.write('\n');
            }
        }
        return new Rows(file, points.size());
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
}
