package io.slipway.benchmarks;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * How long a user waits for a process: {@code up-start} is the time until {@code slipway up} serves, on a home that was
 * used before; {@code status} is the time of a complete {@code slipway status} on a running cluster; {@code help} that
 * of {@code slipway --help}. The reference is a JVM that starts with the same flags and does nothing. The results are
 * medians.
 *
 * <p>Arguments: {@code up-start|status|help [--json] [rounds]}; environment: {@code SLIPWAY_ROOT}, the checkout.
 */
public final class Startup {
    private static final List<String> BARE_JVM = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xshare:auto",
            "-version");

    private Startup() {}

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        String name = arguments[0];
        int usual = name.equals("up-start") ? 7 : 21;
        Arguments given = Arguments.of(Arrays.copyOfRange(arguments, 1, arguments.length), usual);
        int rounds = given.number(0);
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try {
            Result result = switch (name) {
                case "status" -> status(folder, rounds);
                case "help" -> command("help", List.of(UpProcess.LAUNCHER, "--help"), "", rounds);
                default -> upStart(folder, rounds);
            };
            result.print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private static Result upStart(Path folder, int rounds) throws Exception {
        double[] ours = new double[rounds];
        double[] jvm = new double[rounds];
        for (int round = -1; round < rounds; round++) { // the first round creates the home and fills the file cache
            double bare = run(BARE_JVM, "");
            long begin = System.nanoTime();
            double millis;
            try (UpProcess up = UpProcess.start(folder.resolve("home"))) {
                millis = (System.nanoTime() - begin) / 1e6;
                System.out.printf("%s: ready at %s after %.0f ms%n", label(round), up.url(), millis);
            }
            if (round >= 0) {
                ours[round] = millis;
                jvm[round] = bare;
            }
        }
        return new Result("up-start", Result.median(ours), "ms", "a JVM that does nothing", Result.median(jvm));
    }

    private static Result status(Path folder, int rounds) throws Exception {
        try (UpProcess up = UpProcess.start(folder.resolve("home"))) {
            return command("status", List.of(UpProcess.LAUNCHER, "status"), up.url(), rounds);
        }
    }

    private static Result command(String name, List<String> command, String url, int rounds) throws Exception {
        double[] ours = new double[rounds];
        double[] jvm = new double[rounds];
        run(command, url);
        for (int round = 0; round < rounds; round++) {
            jvm[round] = run(BARE_JVM, "");
            ours[round] = run(command, url);
        }
        return new Result(name, Result.median(ours), "ms", "a JVM that does nothing", Result.median(jvm));
    }

    private static String label(int round) {
        return round < 0 ? "warm-up" : "round " + (round + 1);
    }

    /** Runs a command and returns the time in milliseconds. */
    private static double run(List<String> command, String url) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("SLIPWAY_URL", url);
        long begin = System.nanoTime();
        int code = builder.start().waitFor();
        double millis = (System.nanoTime() - begin) / 1e6;
        if (code != 0) {
            throw new IllegalStateException(command + " ended with " + code);
        }
        return millis;
    }
}
