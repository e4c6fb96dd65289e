package io.slipway.pipeline.timeseries.benchmark;

import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** One of the stores that {@link TimeseriesBenchmark} compares. Both get the same requests. */
abstract class Side implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofHours(2);

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Of writes and queries. */
    final int port = Ports.free();

    /** By name. */
    final Map<String, ChildProcess> processes = new LinkedHashMap<>();

    /** What one piece of work took: processor time by process, and time on the clock. */
    record Cost(Map<String, Double> cpuMsOf, double wallMs) {
        double cpuMs() {
            return cpuMsOf.values().stream().mapToDouble(ms -> ms).sum();
        }
    }

    /** Returns when all points are in files, in the form in which they are kept. */
    abstract void settle();

    /** Merges the files, and returns the bytes of each part of the store. Logs of recent writes do not count. */
    abstract Map<String, Long> compactedBytes();

    /** Processor time includes what the store does afterwards. Generating the input does not count. */
    Cost store(Readings input, String suffix) {
        Quiet.await();
        Map<String, Double> before = cpuMs();
        long[] nanos = {0};
        input.generate(suffix, batch -> nanos[0] += timed(() -> ok(send(port, "/write?precision=ms", batch))));
        nanos[0] += timed(this::settle);
        Quiet.await();
        return since(before, nanos[0], 1);
    }

    /** Repeats a query for {@code time}, and until the clock of processor time has ticked 100 times. */
    Cost repeat(String path, Duration time) {
        Quiet.await();
        return repeat(count -> path, time);
    }

    /** The same for a query that varies with its number. */
    Cost repeat(IntFunction<String> paths, Duration time) {
        Map<String, Double> before = cpuMs();
        long nanos = 0;
        int count = 0;
        while (count < 3 || nanos < time.toNanos() || since(before, nanos, 1).cpuMs() < 1000) {
            String path = paths.apply(count);
            nanos += timed(() -> ok(get(path)));
            count++;
        }
        return since(before, nanos, count);
    }

    Map<String, Double> cpuMs() {
        var used = new LinkedHashMap<String, Double>();
        processes.forEach((name, process) -> used.put(
                name, process.handle().info().totalCpuDuration().orElseThrow().toNanos() / 1e6));
        return used;
    }

    Cost since(Map<String, Double> before, long nanos, int count) {
        Map<String, Double> used = cpuMs();
        used.replaceAll((name, ms) -> (ms - before.get(name)) / count);
        return new Cost(used, nanos / 1e6 / count);
    }

    static long timed(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return System.nanoTime() - start;
    }

    /** The highest resident memory of each process so far, as Linux reports it. */
    Map<String, Long> peakMegabytes() throws IOException {
        return megabytes("status", "VmHWM");
    }

    /** The present memory of each process, with its share of the pages that several have. */
    Map<String, Long> megabytes() throws IOException {
        return megabytes("smaps_rollup", "Pss");
    }

    private Map<String, Long> megabytes(String file, String field) throws IOException {
        var sizes = new LinkedHashMap<String, Long>();
        for (var process : processes.entrySet()) {
            String text = Files.readString(
                    Path.of("/proc/" + process.getValue().handle().pid(), file));
            String kilobytes = text.replaceAll("(?s).*\\n" + field + ":\\s*(\\d+).*", "$1");
            sizes.put(process.getKey(), Long.parseLong(kilobytes) / 1024);
        }
        return sizes;
    }

    HttpResponse<String> get(String path) {
        return send(port, path, "");
    }

    /** A POST if there is a body. */
    static HttpResponse<String> send(int port, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(PATIENCE);
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try {
            return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static String ok(HttpResponse<String> response) {
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        return response.body();
    }

    static void awaitHealthy(int port) {
        Await.despiteErrors(
                "port " + port,
                Duration.ofMinutes(3),
                () -> send(port, "/health", "").statusCode() == 200);
    }

    static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(Side::bytes).sum();
    }

    @Override
    public void close() {
        processes.values().forEach(ChildProcess::kill);
    }
}
