package io.slipway.benchmarks;

import io.slipway.runtime.files.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The time of {@code slipway apply --dry-run} for a folder that is applied already. Of ten objects, seven are apps
 * without instances, two are secrets, and one is a job.
 */
public final class ApplyDryRun {
    private static final double AIM_MS_PER_OBJECT = 3000.0 / 500;
    private static final String APP = """
            id: /f%1$d/g%3$d/a%2$d
            cmd: exec ./server --port $PORT0
            instances: 0
            cpus: 0.1
            mem: 64Mi
            health: /health
            env: {MODE: production, KEY: {fromSecret: f%1$d/s0}}
            """;
    private static final String JOB = """
            id: f%1$d.j%2$d
            run: {cmd: ./report, cpus: 0.1, mem: 64Mi}
            schedules: [{id: yearly, cron: 30 2 1 7 *}]
            """;

    private ApplyDryRun() {}

    /** Arguments: {@code [--json] [OBJECTS] [ROUNDS]}. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 500, 5);
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try (UpProcess up = UpProcess.start(folder.resolve("home"))) {
            Result small = measure(up, folder, given.number(0), given.number(1));
            measure(up, folder, 10 * given.number(0), given.number(1)).print(false);
            small.print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private static Result measure(UpProcess up, Path parent, int objects, int rounds) throws Exception {
        Path folder = Files.createDirectory(parent.resolve("f" + objects));
        StringBuilder head = new StringBuilder("folder: {name: benchmark, path: /f" + objects + "}\nsecrets:\n");
        for (int i = 0; i < objects; i++) {
            if (i % 10 < 2) {
                head.append("  f" + objects + "/s" + i + ": {generate: true}\n");
            } else {
                Files.writeString(folder.resolve(i + ".yaml"), (i % 10 == 2 ? JOB : APP).formatted(objects, i, i / 50));
            }
        }
        Files.writeString(folder.resolve("folder.yaml"), head);
        System.out.printf(Locale.ROOT, "applied %d objects in %.0f ms%n", objects, apply(up, folder));
        double[] times = new double[rounds];
        for (int i = 0; i < rounds; i++) {
            times[i] = apply(up, folder, "--dry-run");
        }
        return new Result(
                "apply-dry-run-" + objects, Result.median(times), "ms", "the aim", AIM_MS_PER_OBJECT * objects);
    }

    private static double apply(UpProcess up, Path folder, String... options) throws Exception {
        Path log = folder.resolveSibling("log");
        ProcessBuilder command = new ProcessBuilder(UpProcess.LAUNCHER, "apply", folder.toString(), "--url", up.url());
        command.command().addAll(List.of(options));
        long start = System.nanoTime();
        if (command.redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IllegalStateException("apply has failed, or has found a difference: " + Files.readString(log));
        }
        return (System.nanoTime() - start) / 1e6;
    }
}
