package io.slipway.pipeline.timeseries.benchmark;

import java.time.Duration;
import java.util.Locale;

/** Measures from its creation: the clock, and the processor time of this process and of Kafka and Cassandra. */
record Stopwatch(long nanos, Duration own, Duration servers) {
    /** The processor times are microseconds for each row. */
    record Figures(double rowsPerSecond, double ownUs, double serversUs) {
        String text() {
            return String.format(
                    Locale.ROOT, "%,9.0f rows/s, %5.1f us + %5.1f us in the servers", rowsPerSecond, ownUs, serversUs);
        }
    }

    static Stopwatch start() {
        return new Stopwatch(
                System.nanoTime(),
                ProcessHandle.current().info().totalCpuDuration().orElseThrow(),
                Quiet.used());
    }

    Figures after(int rows) {
        Stopwatch now = start();
        return new Figures(
                rows * 1e9 / (now.nanos - nanos),
                now.own.minus(own).toNanos() / 1e3 / rows,
                now.servers.minus(servers).toNanos() / 1e3 / rows);
    }
}
