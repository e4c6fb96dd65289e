package io.slipway.benchmarks;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The time of {@code slipway backup run} for a volume with new data, beside restic alone. Both repositories exist. */
public final class VolumeBackup {
    private VolumeBackup() {}

    /** Arguments: {@code [--json] [MEBIBYTES]}. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 2048);
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try (UpProcess up = UpProcess.start(folder.resolve("home"))) {
            seconds(folder, up, """
        echo 'id: db
        cmd: exec sleep 86400
        container: {type: MESOS, volumes: [{containerPath: data, mode: RW, persistent: {size: 100}}]}' >db.yaml
        "$0" deploy --file db.yaml
        "$0" backup schedule --to "$PWD/store" --key-file key --cron '0 3 29 2 *'
        restic init
        ln -s home/agents/*/volumes/*/db#* data
        for file in $(seq %d); do head -c 16777216 /dev/urandom >data/$file; done
        sync
        """.formatted(Math.max(1, given.number(0) / 16)));
            double alone = seconds(folder, up, "cd data; restic backup --quiet .");
            FileTree.delete(folder.resolve("alone"));
            double ours = seconds(folder, up, "\"$0\" backup run");
            new Result("volume-backup-" + given.number(0), ours, "s", "restic alone", alone).print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private static double seconds(Path folder, UpProcess up, String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script, UpProcess.LAUNCHER)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment()
                .putAll(Map.of(
                        "SLIPWAY_URL",
                        up.url(),
                        "RESTIC_PASSWORD",
                        "only-for-this-benchmark",
                        "RESTIC_REPOSITORY",
                        folder.resolve("alone").toString(),
                        "RESTIC_CACHE_DIR",
                        folder.resolve("cache").toString()));
        long begin = System.nanoTime();
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("a step has failed: " + output);
        }
        return (System.nanoTime() - begin) / 1e9;
    }
}
