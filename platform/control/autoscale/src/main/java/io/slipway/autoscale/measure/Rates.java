package io.slipway.autoscale.measure;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Turns counters of tasks into rates. Only a leader has them: the next one needs two measurements, too. */
public final class Rates {
    private final Map<String, Map<String, Sample>> last = new HashMap<>();

    /** The value of a counter at a time in seconds. */
    record Sample(double seconds, double value) {}

    /** The increase in a second since the last call for this metric, for the tasks that were in both. */
    Map<String, Double> next(String metric, Map<String, Sample> samples) {
        Map<String, Sample> earlier = Objects.requireNonNullElse(last.put(metric, samples), Map.of());
        Map<String, Double> rates = new HashMap<>();
        samples.forEach((task, now) -> {
            Sample before = earlier.get(task);
            if (before != null && now.seconds() > before.seconds() && now.value() >= before.value()) {
                rates.put(task, (now.value() - before.value()) / (now.seconds() - before.seconds()));
            }
        });
        return rates;
    }
}
