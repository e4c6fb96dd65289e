package io.slipway.benchmarks;

import java.time.Duration;

/**
 * What it costs a service to share its machine: see {@link LentLatency}.
 *
 * <p>Arguments: {@code [--json] [rounds (5)] [seconds of each case (4)]}; environment: {@code SLIPWAY_ROOT}.
 */
public final class Utilization {
    private Utilization() {}

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 5, 4);
        LentLatency.measure(given.number(0), Duration.ofSeconds(given.number(1)))
                .print(given.json());
    }
}
