package io.slipway.pipeline.timeseries.benchmark;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores and queries the same {@link Readings} in the pipeline and in VictoriaMetrics, over HTTP with one client, one
 * side after the other. Each query is compared, warmed up, and then repeated. The warm rounds of storing come last, and
 * write new metrics; the last one counts.
 */
public final class TimeseriesBenchmark {
    private final List<Row> rows = new ArrayList<>();
    private final Side ours;
    private final Side theirs;
    private final Readings input;
    private final Duration time;

    private record Row(String name, String unit, double ours, double theirs) {
        ObjectNode json() {
            return new JsonMapper()
                    .createObjectNode()
                    .put("name", name)
                    .put("value", ours)
                    .put("unit", unit)
                    .put("against", "VictoriaMetrics")
                    .put("against_value", theirs)
                    .put("ratio", ours / theirs);
        }
    }

    private TimeseriesBenchmark(Side ours, Side theirs, Readings input, Duration time) {
        this.ours = ours;
        this.theirs = theirs;
        this.input = input;
        this.time = time;
    }

    /** {@code benchmarks/run timeseries --help} lists the arguments. */
    public static void main(String[] arguments) throws IOException {
        var settings = new Settings(
                Stream.of(arguments).filter(a -> !a.equals("--json")).toArray(String[]::new), Map.of());
        Readings input = input(settings);
        String storage = settings.choice(
                "STORAGE",
                "chunks",
                text -> Optional.of(text).filter(Set.of("chunks", "rows")::contains),
                "chunks or rows");
        int warmRounds = settings.number("WARM_ROUNDS", input.variant().warmRounds, 0, 99);
        int heapMb = settings.number("CASSANDRA_HEAP", 384, 256, 32_768);
        Duration time = Duration.ofSeconds(settings.number("SECONDS", 5, 1, 3600));
        settings.check();
        System.setProperty(ChildProcess.OWN_SESSIONS, "true");
        Path folder = Files.createTempDirectory("timeseries-benchmark-");
        System.out.printf(Locale.ROOT, "%,d points; after a failure, the logs stay in %s%n", input.count(), folder);
        try (var theirs = new VictoriaSide(folder);
                var ours = new PipelineSide(folder, storage, heapMb)) {
            var benchmark = new TimeseriesBenchmark(ours, theirs, input, time);
            ObjectNode result = benchmark.run(warmRounds);
            if (List.of(arguments).contains("--json")) {
                System.out.println(result);
            }
        }
        PipelineBenchmark.delete(folder);
    }

    private static Readings input(Settings settings) {
        Readings.Variant variant = settings.choice(
                "VARIANT",
                Readings.Variant.BASE,
                Readings.Variant::named,
                "base, tenfold, irregular, precise or thousand");
        return new Readings(
                variant,
                settings.number("SENSORS", variant.sensors, 10, 10_000),
                settings.number("DAYS", 365, 1, 3650),
                settings.number("COUNTERS", variant.counters, 0, 250_000),
                // VictoriaMetrics hides the latest points from queries.
                Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.DAYS).toEpochMilli());
    }

    /** Returns the size on disk, with all figures in {@code rows}. */
    private ObjectNode run(int warmRounds) throws IOException {
        System.out.printf("%-46s %12s %16s %7s%n", "", "pipeline", "VictoriaMetrics", "ratio");
        report("storing, cold", ours.store(input, ""), theirs.store(input, ""));
        Map<String, Long> ourBytes = ours.compactedBytes();
        Map<String, Long> theirBytes = theirs.compactedBytes();
        var disk = new Row("on disk", "bytes/point", perPoint(ourBytes), perPoint(theirBytes));
        report(disk, ourBytes + " " + theirBytes);
        measure(RangeQuery.dailyMeans(input, "temp{site=~\"s[0-8]\"}", 9));
        measure(RangeQuery.dailyMeans(input, "temp", input.sensors()));
        if (input.counters() > 0 && answersAlike(RangeQuery.sum(input))) {
            measure(RangeQuery.rate(input));
        }
        for (int round = 1; round <= warmRounds; round++) {
            String name = round == warmRounds ? "storing, warm" : "storing, warm-up " + round;
            report(name, ours.store(input, "_" + round), theirs.store(input, "_" + round));
        }
        Map<String, Long> peaks = ours.peakMegabytes();
        report(
                new Row(
                        "peak memory of query",
                        "MB",
                        peaks.get("query"),
                        theirs.peakMegabytes().get(VictoriaSide.NAME)),
                peaks.toString());
        ObjectNode result =
                disk.json().put("name", "timeseries-" + input.variant().label());
        result.putArray("rows").addAll(rows.stream().map(Row::json).toList());
        return result;
    }

    private double perPoint(Map<String, Long> bytes) {
        return bytes.values().stream().mapToDouble(size -> size).sum() / input.count();
    }

    /** Returns false if the pipeline refuses the query. Another answer is a failure. */
    private boolean answersAlike(RangeQuery query) throws IOException {
        HttpResponse<String> answer = ours.get(query.path());
        if (answer.statusCode() == 422 || answer.statusCode() == 503) {
            System.out.println(query.title() + ": refused: " + answer.body());
            return false;
        }
        query.compare(Side.ok(answer), Side.ok(theirs.get(query.path())));
        return true;
    }

    private void measure(RangeQuery query) throws IOException {
        if (answersAlike(query)) {
            ours.repeat(query.path(), time.multipliedBy(4)); // for the JIT compiler
            theirs.repeat(query.path(), Duration.ZERO);
            report(query.title(), ours.repeat(query.path(), time), theirs.repeat(query.path(), time));
        }
    }

    private void report(String name, Side.Cost our, Side.Cost their) {
        var parts = new LinkedHashMap<String, String>();
        our.cpuMsOf().forEach((process, ms) -> parts.put(process, String.format(Locale.ROOT, "%.1f", ms)));
        report(new Row(name, "CPU ms", our.cpuMs(), their.cpuMs()), parts.toString());
        report(new Row(name, "wall ms", our.wallMs(), their.wallMs()), "");
    }

    private void report(Row row, String parts) {
        rows.add(row);
        System.out.printf(
                Locale.ROOT,
                "%-34s %-11s %,12.2f %,16.2f %7.2f  %s%n",
                row.name,
                row.unit,
                row.ours,
                row.theirs,
                row.ours / row.theirs,
                parts);
    }
}
