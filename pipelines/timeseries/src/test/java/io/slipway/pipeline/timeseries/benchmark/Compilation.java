package io.slipway.pipeline.timeseries.benchmark;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;

/**
 * Tells when the JIT compiler has done most of its work. Code that runs once per batch or request is only compiled
 * after millions of rows, and the whole pipeline has more of it than its parts. Until then the compiler takes up to a
 * quarter of two cores, and a round would measure the compiler.
 */
final class Compilation {
    /** The compiler is done if it works for less than this part of the time. */
    private static final double DONE = 0.15;

    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    private final long startNanos = System.nanoTime();
    private long lastNanos = startNanos;
    private long lastCompilingMs = compiler.getTotalCompilationTime();

    /** Whether the compiler was still busy since the last call. Prints its part of the time. */
    boolean continues() {
        long now = System.nanoTime();
        long compilingMs = compiler.getTotalCompilationTime();
        double part = (compilingMs - lastCompilingMs) * 1e6 / (now - lastNanos);
        lastNanos = now;
        lastCompilingMs = compilingMs;
        System.out.printf(
                Locale.ROOT,
                "warming up for %d s: the JIT compiler works %.0f %% of the time%n",
                Duration.ofNanos(now - startNanos).toSeconds(),
                100 * part);
        return part > DONE && now - startNanos < LIMIT.toNanos();
    }
}
