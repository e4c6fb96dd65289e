package io.slipway.problems;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Measures for how long something has been seen in every round. Pure; for one thread. */
final class Streaks<T> {
    private final Map<T, Long> firstNanos = new HashMap<>();
    private long lastNanos;

    void observe(Set<T> present, long nanos) {
        firstNanos.keySet().retainAll(present);
        present.forEach(one -> firstNanos.putIfAbsent(one, nanos));
        lastNanos = nanos;
    }

    boolean hasLasted(T one, Duration time) {
        Long first = firstNanos.get(one);
        return first != null && lastNanos - first >= time.toNanos();
    }
}
