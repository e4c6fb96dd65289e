package io.slipway.pipeline.timeseries.benchmark;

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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stores and queries the same {@link Readings} in the pipeline and in VictoriaMetrics, over HTTP with one client, one
 * side after the other. Each query is compared, warmed up, and then repeated. The warm rounds of storing come last, and
 * write new metrics; the last one counts.
 */
public final class TimeseriesBenchmark {
    private final Comparison table = new Comparison();
    private final Side ours;
    private final Side theirs;
    private final Readings input;
    private final Duration time;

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
        System.setProperty(ChildProcess.OWN_SESSIONS, "true");
        Path folder = Files.createTempDirectory("timeseries-benchmark-");
        System.out.println("after a failure, the logs stay in " + folder);
        ObjectNode result = switch (settings.text("LIVE", "")) {
            case "" -> bulk(settings, folder);
            case "scaling" -> ScalingBenchmark.run(settings, folder);
            default -> LiveBenchmark.run(settings, folder);
        };
        if (List.of(arguments).contains("--json")) {
            System.out.println(result);
        }
        PipelineBenchmark.delete(folder);
    }

    private static ObjectNode bulk(Settings settings, Path folder) throws IOException {
        Readings input = input(settings);
        int warmRounds = settings.number("WARM_ROUNDS", input.variant().warmRounds, 0, 99);
        int heapMb = settings.number("CASSANDRA_HEAP", 384, 256, 32_768);
        Duration time = Duration.ofSeconds(settings.number("SECONDS", 5, 1, 3600));
        settings.check();
        System.out.printf(Locale.ROOT, "%,d points%n", input.count());
        var hasty = Map.of("COMPACT_AFTER_SECONDS", "2", "KEEP_REPLACED_SECONDS", "0");
        try (var theirs = new VictoriaSide(folder);
                var ours = new PipelineSide(folder, hasty, heapMb)) {
            return new TimeseriesBenchmark(ours, theirs, input, time).run(warmRounds);
        }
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
        table.add("storing, cold", ours.store(input, ""), theirs.store(input, ""));
        Map<String, Long> ourBytes = ours.compactedBytes();
        Map<String, Long> theirBytes = theirs.compactedBytes();
        var disk = new Comparison.Row("on disk", "bytes/point", perPoint(ourBytes), perPoint(theirBytes));
        table.add(disk, ourBytes + " " + theirBytes);
        measure(RangeQuery.dailyMeans(input, "temp{site=~\"s[0-8]\"}", 9));
        measure(RangeQuery.dailyMeans(input, "temp", input.sensors()));
        if (input.counters() > 0 && answersAlike(RangeQuery.sum(input))) {
            measure(RangeQuery.rate(input));
        }
        for (int round = 1; round <= warmRounds; round++) {
            String name = round == warmRounds ? "storing, warm" : "storing, warm-up " + round;
            table.add(name, ours.store(input, "_" + round), theirs.store(input, "_" + round));
        }
        Map<String, Long> peaks = ours.peakMegabytes();
        table.add(
                new Comparison.Row(
                        "peak memory of the pipeline",
                        "MB",
                        peaks.get("pipeline"),
                        theirs.peakMegabytes().get(VictoriaSide.NAME)),
                peaks.toString());
        return table.json("timeseries-" + input.variant().label(), disk);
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
            table.add(query.title(), ours.repeat(query.path(), time), theirs.repeat(query.path(), time));
        }
    }
}
