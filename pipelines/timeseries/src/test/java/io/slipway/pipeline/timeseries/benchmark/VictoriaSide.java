package io.slipway.pipeline.timeseries.benchmark;

import io.slipway.pipeline.timeseries.testing.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** VictoriaMetrics on loopback, without its cache of results. */
final class VictoriaSide extends Side {
    static final String NAME = "victoria-metrics";

    private final Path data;

    VictoriaSide(Path folder) {
        data = folder.resolve(NAME);
        List<String> command = List.of(
                "setsid", // as the JVMs of the other side
                NAME,
                "-httpListenAddr=127.0.0.1:" + port,
                "-storageDataPath=" + data,
                "-retentionPeriod=20y",
                "-influxSkipSingleField",
                "-search.disableCache",
                "-search.maxQueryDuration=1h");
        processes.put(NAME, ChildProcess.start(folder, folder.resolve(NAME + ".log"), Map.of(), command));
        awaitHealthy(port);
    }

    @Override
    void settle() {
        ok(get("/internal/force_flush"));
    }

    @Override
    Map<String, Long> compactedBytes() {
        ok(get("/internal/force_merge"));
        processes.get(NAME).awaitOutput("has been successfully finished", PATIENCE);
        Quiet.await();
        return Map.of(
                "data",
                bytes(data.resolve("data").toFile()),
                "index",
                bytes(data.resolve("indexdb").toFile()));
    }
}
