package io.slipway.pipeline.timeseries.benchmark;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends a {@link LiveInput} to the pipeline as it is installed and to VictoriaMetrics at the same time. Storing is all
 * processor time of a side for a minute, also what it would take when idle. Queries run while points keep coming.
 */
final class LiveBenchmark {

    private static final List<String> SOURCES = List.of("hosts", "prometheus", "pods", "million", "idle");
    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration QUERY_WARM_UP = Duration.ofSeconds(2);

    private LiveBenchmark() {}

    static ObjectNode run(Settings settings, Path folder) throws IOException {
        String source = settings.choice(
                "LIVE",
                "hosts",
                text -> Optional.of(text).filter(SOURCES::contains),
                "one of " + String.join(", ", SOURCES));
        int scale = settings.number("SCALE", 1, 1, 100);
        int minutes = settings.number("MINUTES", 10, 1, 1440); // ten have one compaction
        Duration time = Duration.ofSeconds(settings.number("SECONDS", 10, 1, 3600));
        boolean withKafka = settings.number("KAFKA", 0, 0, 1) == 1;
        settings.check();
        try (var theirs = new VictoriaSide(folder);
                var ours = PipelineSide.asInstalled(folder, withKafka);
                LiveInput input = start(source, List.of(ours, theirs), scale, folder)) {
            pass(START);
            Map<String, Double> ourStart = ours.cpuMs();
            Map<String, Double> theirStart = theirs.cpuMs();
            pass(Duration.ofMinutes(minutes));
            Side.Cost our = ours.since(ourStart, 0, minutes);
            Side.Cost their = theirs.since(theirStart, 0, minutes);
            var table = new Comparison();
            var storing = new Comparison.Row("a minute of " + input.title(), "CPU ms", our.cpuMs(), their.cpuMs());
            table.add(storing.name(), our, their);
            input.verify();
            input.queries().forEach((title, paths) -> {
                ours.repeat(paths, QUERY_WARM_UP);
                theirs.repeat(paths, QUERY_WARM_UP);
                table.add(title, ours.repeat(paths, time), theirs.repeat(paths, time));
            });
            Map<String, Long> memory = ours.megabytes();
            table.add(new Comparison.Row("memory", "MB", sum(memory), sum(theirs.megabytes())), memory.toString());
            return table.json("timeseries-" + source + "-" + scale, storing);
        }
    }

    private static LiveInput start(String source, List<Side> sides, int scale, Path folder) throws IOException {
        return switch (source) {
            case "hosts" -> new Hosts(sides, 100 * scale);
            case "prometheus" -> new Scrapes(sides, scale, folder);
            case "pods" -> Pods.ofServices(sides, 1000 * scale);
            case "million" -> Pods.ofOneMetric(sides, 10_000 * scale);
            default -> new NoInput(sides);
        };
    }

    private static long sum(Map<String, Long> parts) {
        return parts.values().stream().mapToLong(part -> part).sum();
    }

    private static void pass(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
