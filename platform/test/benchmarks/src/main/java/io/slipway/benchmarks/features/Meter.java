package io.slipway.benchmarks.features;

import io.slipway.benchmarks.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Times the features of one interface, and prints a row for each. The first feature is the reference. */
final class Meter {
    /** Linux counts CPU time in ticks of this length. */
    private static final int TICK_MILLIS = 10;

    /** A cheap read is repeated for this long, so that its CPU time is more than one tick. */
    private static final long REPEAT_NANOS = 100_000_000;

    /**
     * What one use of a feature has returned.
     *
     * @param idleMillis how long the use has only waited to be sure of its end
     */
    record Response(long bytes, double idleMillis) {
        Response(long bytes) {
            this(bytes, 0);
        }
    }

    private final String kind;
    private final Pattern filter;
    private final long server;
    private final LongSupplier clientMillis;
    private final List<Result> results = new ArrayList<>();
    private int failures;

    Meter(String kind, Pattern filter, long server, LongSupplier clientMillis) {
        this.kind = kind;
        this.filter = filter;
        this.server = server;
        this.clientMillis = clientMillis;
    }

    /** Returns the CPU time of a process, or that of its children that have ended. */
    static long cpuMillis(long pid, boolean children) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            int user = children ? 13 : 11;
            return TICK_MILLIS * (Long.parseLong(fields[user]) + Long.parseLong(fields[user + 1]));
        } catch (IOException e) {
            return 0; // The process has ended.
        }
    }

    boolean selects(String name) {
        return filter.matcher(kind + " " + name).find();
    }

    /** Measures the reference, after one use that warms it up. */
    void reference(String name, Callable<Response> use) throws Exception {
        use.call();
        System.out.printf("%n%9s %9s %9s %10s %7s%n", "wall ms", "client ms", "server ms", "bytes", "ratio");
        record(name, 10 * REPEAT_NANOS, use);
    }

    /** Measures a feature if the filter selects it. A failure is printed and counted. */
    void measure(String name, boolean repeatable, Callable<Response> use) {
        try {
            if (selects(name)) {
                record(name, repeatable ? REPEAT_NANOS : 0, use);
            }
        } catch (Exception e) {
            failures++;
            String message = e.toString().replace('\n', ' ');
            System.out.printf("FAILED %s %s: %.300s%n", kind, name, message);
        }
    }

    private void record(String name, long nanos, Callable<Response> use) throws Exception {
        long client = clientMillis.getAsLong();
        long serverBefore = cpuMillis(server, false);
        long start = System.nanoTime();
        double idleMillis = 0;
        int uses = 0;
        Response response;
        do {
            response = use.call();
            idleMillis += response.idleMillis();
            uses++;
        } while (System.nanoTime() - start < nanos);
        double wall = ((System.nanoTime() - start) / 1e6 - idleMillis) / uses;
        Result first = results.isEmpty() ? new Result(name, wall, "ms", name, wall) : results.getFirst();
        Result result = new Result(kind + " " + name, wall, "ms", first.against(), first.value());
        results.add(result);
        System.out.printf(
                Locale.ROOT,
                "%9.1f %9.1f %9.1f %10d %7.1f  %.100s%n",
                wall,
                (double) (clientMillis.getAsLong() - client) / uses,
                (double) (cpuMillis(server, false) - serverBefore) / uses,
                response.bytes(),
                result.ratio(),
                result.name());
    }

    void omit(String names, String reason) {
        if (selects(names)) {
            System.out.printf("not timed: %s %s: %s%n", kind, names, reason);
        }
    }

    int failures() {
        return failures;
    }

    /** Prints the median and the slowest feature beside the reference. */
    void summarize(boolean json) {
        List<Result> sorted = results.stream()
                .skip(1)
                .sorted(Comparator.comparingDouble(Result::value))
                .toList();
        if (!sorted.isEmpty()) {
            Result median = sorted.get(sorted.size() / 2);
            String name = kind + ", median of " + sorted.size();
            new Result(name, median.value(), "ms", median.against(), median.againstValue()).print(false);
            Result last = sorted.getLast();
            String slowest = kind + ", slowest (" + last.name().replaceAll("^\\w+ | [{\\[].*", "") + ")";
            new Result(slowest, last.value(), "ms", last.against(), last.againstValue()).print(json);
        }
    }
}
