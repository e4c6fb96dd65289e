package io.slipway.pipeline.timeseries.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** A real Prometheus that scrapes itself and a node_exporter every 10 s, each under several names. */
final class Scrapes implements LiveInput {

    private final List<Side> sides;
    private final int nodes;
    private final List<ChildProcess> processes = new ArrayList<>();

    Scrapes(List<Side> sides, int nodes, Path folder) throws IOException {
        this.sides = sides;
        this.nodes = nodes;
        String own = "127.0.0.1:" + Ports.free();
        String exporter = "127.0.0.1:" + Ports.free();
        var lines = new ArrayList<>(List.of("global: { scrape_interval: 10s }", "scrape_configs:"));
        for (var job : Map.of("self", own, "node", exporter).entrySet()) {
            lines.addAll(List.of("  - job_name: " + job.getKey(), "    static_configs:"));
            for (int node = 0; node < nodes; node++) {
                lines.add("      - { targets: [ '" + job.getValue() + "' ], labels: { instance: n" + node + " } }");
            }
        }
        lines.add("remote_write:");
        sides.forEach(side -> lines.add("  - url: http://127.0.0.1:" + side.port + "/api/v1/write"));
        Files.write(folder.resolve("prometheus.yml"), lines);
        start(folder, "prometheus-node-exporter", "--web.listen-address=" + exporter);
        start(
                folder,
                "prometheus",
                "--web.listen-address=" + own,
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=prometheus");
    }

    private void start(Path folder, String... command) {
        processes.add(ChildProcess.start(folder, folder.resolve(command[0] + ".log"), Map.of(), List.of(command)));
    }

    @Override
    public String title() {
        return "Prometheus, " + nodes + " nodes";
    }

    @Override
    public Map<String, IntFunction<String>> queries() {
        return Map.of(
                "one selector over all metrics",
                number -> path("count({instance=\"n" + number % nodes + "\"})", number % 60));
    }

    private static String path(String query, int secondsAgo) {
        return "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + "&time="
                + (System.currentTimeMillis() / 1000 - secondsAgo);
    }

    @Override
    public void verify() throws IOException {
        String series = path("count({job=\"node\"})", 60);
        assertThat(number(sides.get(0), series)).isPositive().isEqualTo(number(sides.get(1), series));
        System.out.printf(
                "%d series of %d metrics%n",
                number(sides.get(0), path("count({job!=\"\"})", 60)),
                number(sides.get(0), path("count(count by (__name__) ({job!=\"\"}))", 60)));
    }

    private static long number(Side side, String path) throws IOException {
        return new JsonMapper()
                .readTree(Side.ok(side.get(path)))
                .at("/data/result/0/value/1")
                .asLong();
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
    }
}
