package io.slipway.pipeline.timeseries.testing;

import io.slipway.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real Prometheus that measures itself every second and sends its samples on. Its client is {@code promtool}. */
public final class PrometheusServer implements AutoCloseable {
    private final Path folder;
    private final ChildProcess process;

    /** @param receiver the URL that takes remote write */
    public PrometheusServer(Path folder, String receiver) {
        this.folder = folder;
        String address = "127.0.0.1:" + Ports.free();
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    folder.resolve("prometheus.yml"),
                    String.join(
                            "\n",
                            "global: { scrape_interval: 1s }",
                            "scrape_configs:",
                            "  - job_name: self",
                            "    static_configs: [ { targets: [ \"" + address + "\" ] } ]",
                            "remote_write:",
                            "  - url: " + receiver,
                            "    queue_config: { batch_send_deadline: 1s }",
                            ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process = ChildProcess.start(
                folder,
                folder.resolve("prometheus.log"),
                Map.of(),
                List.of(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + address));
    }

    /** The output of a query with {@code promtool query}. */
    public String query(String kind, String... arguments) {
        var command = new ArrayList<>(List.of("promtool", "query", kind));
        command.addAll(List.of(arguments));
        try {
            ChildProcess client =
                    ChildProcess.start(folder, Files.createTempFile(folder, "query", ".log"), Map.of(), command);
            int code = client.exitCode(Duration.ofSeconds(30));
            if (code != 0) {
                throw new AssertionError(command + " ended with " + code + ": " + client.output());
            }
            return client.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
