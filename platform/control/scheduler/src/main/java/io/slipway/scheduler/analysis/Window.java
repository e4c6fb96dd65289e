package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Proxies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The requests to both versions of an app over the same time. It begins with a step. In a long one it forgets old
 * requests, which would hide new errors. For one thread.
 */
final class Window {
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration SAMPLE = Duration.ofSeconds(10);

    /** It is longer, if it would otherwise have fewer requests to the new version. */
    private static final long REQUESTS = 1_000;

    private static final int SAMPLES_MAX = 10_000;

    private final List<Sample> samples = new ArrayList<>();
    private Map<String, Counts> last = Map.of();
    private Sample total;

    private record Sample(Instant at, Counts fresh, Counts old) {}

    Window(Instant now) {
        total = new Sample(now, Counts.NONE, Counts.NONE);
        samples.add(total);
    }

    /** Adds what these tasks have had since the last call. */
    void add(Proxies proxies, List<String> fresh, List<String> old, Instant now) {
        Map<String, Counts> present = new HashMap<>();
        Stream.concat(fresh.stream(), old.stream()).forEach(task -> present.put(task, proxies.counts(task)));
        total = new Sample(
                now, total.fresh().plus(added(fresh, present)), total.old().plus(added(old, present)));
        last = present;
        if (!samples.get(samples.size() - 1).at().plus(SAMPLE).isAfter(now) && samples.size() < SAMPLES_MAX) {
            samples.add(total);
        }
        while (samples.size() > 1
                && samples.get(1).at().plus(LONGEST).isBefore(now)
                && total.fresh().since(samples.get(1).fresh()).requests() >= REQUESTS) {
            samples.remove(0);
        }
    }

    private Counts added(List<String> tasks, Map<String, Counts> present) {
        return tasks.stream()
                .filter(last::containsKey)
                .map(task -> present.getOrDefault(task, Counts.NONE).since(last.getOrDefault(task, Counts.NONE)))
                .reduce(Counts.NONE, Counts::plus);
    }

    Counts fresh() {
        return total.fresh().since(samples.get(0).fresh());
    }

    Counts old() {
        return total.old().since(samples.get(0).old());
    }

    /** Its length, from 1 to 300. */
    long seconds() {
        return Math.max(
                1,
                Math.min(
                        LONGEST.toSeconds(),
                        Duration.between(samples.get(0).at(), total.at()).toSeconds()));
    }
}
