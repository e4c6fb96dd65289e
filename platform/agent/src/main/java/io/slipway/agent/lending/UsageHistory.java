package io.slipway.agent.lending;

import io.slipway.mesosapi.agent.TaskUsage;
import java.time.Duration;

/** Moving averages and peaks of one container. They are weighted by time, so measures may come at any pace. */
final class UsageHistory {
    private static final double MINUTE = 60;
    private static final double AVERAGE_SECONDS = 5 * MINUTE;
    private static final double PEAK_FADES_SECONDS = 10 * MINUTE;

    /** An older measure says nothing about the present. */
    private static final Duration VALID = Duration.ofMinutes(2);

    private final long firstNanos;
    private long lastNanos;
    private Sample.Measure last;
    private double cpusOfMinute;
    private double cpus;
    private double cpusPeak;
    private double mem;
    private double memPeak;
    private double memRecentPeak;

    UsageHistory(Sample.Measure first, long nowNanos) {
        firstNanos = nowNanos;
        lastNanos = nowNanos;
        last = first;
        memPeak = first.mem();
        memRecentPeak = first.mem();
    }

    void add(Sample.Measure next, long nowNanos) {
        double seconds = (nowNanos - lastNanos) / 1e9;
        if (seconds <= 0) {
            return;
        }
        double all = (nowNanos - firstNanos) / 1e9;
        // Without cgroups the time of processes that have ended is missing.
        double rate = Math.max(0, next.cpuSeconds() - last.cpuSeconds()) / seconds;
        // At first each is the plain average, which does not start at zero.
        double slow = Math.max(seconds / all, weight(seconds, AVERAGE_SECONDS));
        cpusOfMinute += (rate - cpusOfMinute) * Math.max(seconds / all, weight(seconds, MINUTE));
        cpus += (rate - cpus) * slow;
        cpusPeak = all <= MINUTE ? cpusOfMinute : Math.max(cpusPeak, cpusOfMinute);
        mem += (next.mem() - mem) * slow;
        memPeak = Math.max(memPeak, next.mem());
        memRecentPeak +=
                (next.mem() - memRecentPeak) * (next.mem() > memRecentPeak ? 1 : weight(seconds, PEAK_FADES_SECONDS));
        last = next;
        lastNanos = nowNanos;
    }

    private static double weight(double seconds, double span) {
        return 1 - Math.exp(-seconds / span);
    }

    /** Whether it has averages, which takes two measures. */
    boolean hasAverages() {
        return lastNanos != firstNanos;
    }

    /** Whether it covers at least this time, up to the present. */
    boolean covers(Duration span, long nowNanos) {
        return hasAverages() && lastNanos - firstNanos >= span.toNanos() && nowNanos - lastNanos <= VALID.toNanos();
    }

    double cpusOfMinute() {
        return cpusOfMinute;
    }

    double memNow() {
        return last.mem();
    }

    double memRecentPeak() {
        return memRecentPeak;
    }

    TaskUsage usage(Sample of) {
        return new TaskUsage(
                of.framework(),
                of.task().taskId(),
                rounded(cpus),
                rounded(Math.max(cpus, cpusPeak)),
                rounded(mem),
                rounded(memPeak),
                Duration.ofNanos(lastNanos - firstNanos));
    }

    private static double rounded(double amount) {
        return Math.round(amount * 1000) / 1000.0;
    }
}
