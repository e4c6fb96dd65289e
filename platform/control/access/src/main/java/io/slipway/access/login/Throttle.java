package io.slipway.access.login;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits login attempts against password guessing, for one kind of key: users or addresses. After a number of free
 * failures each further one doubles the time to wait, up to a limit. Attempts during this time are refused without a
 * check. Keys without an attempt for a long time are forgotten, and so are the least recently used ones if there are
 * too many. Thread-safe.
 */
public final class Throttle {
    private static final int NAMES_MAX = 10_000;
    private static final Duration FORGET_AFTER = Duration.ofMinutes(15);

    private final int freeFailures;
    private final Duration firstWait;
    private final Duration longestWait;
    private final Map<String, Failures> failures = new LinkedHashMap<>(16, 0.75f, true);

    private record Failures(int count, long lastNanos, long untilNanos) {}

    /**
     * @param freeFailures the number of failures without a wait
     * @param firstWait the wait after the next failure
     * @param longestWait the longest wait
     */
    public Throttle(int freeFailures, Duration firstWait, Duration longestWait) {
        this.freeFailures = freeFailures;
        this.firstWait = firstWait;
        this.longestWait = longestWait;
    }

    /** How long {@code name} has to wait; zero if it may try now. */
    public synchronized Duration wait(String name, long nowNanos) {
        Failures known = failures.get(name);
        return known == null || nowNanos - known.untilNanos >= 0
                ? Duration.ZERO
                : Duration.ofNanos(known.untilNanos - nowNanos);
    }

    /** Counts an attempt. Called before the result is known, so that many concurrent attempts are also limited. */
    public synchronized void tries(String name, long nowNanos) {
        Failures known = failures.get(name);
        int count = known == null || nowNanos - known.lastNanos > FORGET_AFTER.toNanos() ? 1 : known.count + 1;
        failures.put(
                name, new Failures(count, nowNanos, nowNanos + waitAfter(count).toNanos()));
        if (failures.size() > NAMES_MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    private Duration waitAfter(int count) {
        if (count <= freeFailures) {
            return Duration.ZERO;
        }
        Duration wait = firstWait.multipliedBy(1L << Math.min(20, count - freeFailures - 1));
        return wait.compareTo(longestWait) < 0 ? wait : longestWait;
    }

    /** Resets the failures of {@code name}. */
    public synchronized void forgive(String name) {
        failures.remove(name);
    }

    /** Takes back a single attempt, because it succeeded. The other failures stay. */
    public synchronized void takeBack(String name) {
        Failures known = failures.get(name);
        if (known != null && known.count > 1) {
            failures.put(name, new Failures(known.count - 1, known.lastNanos, known.untilNanos));
        } else {
            failures.remove(name);
        }
    }
}
