package io.slipway.benchmarks;

import io.slipway.benchmarks.day.SimulatedDay;
import java.time.Duration;

/**
 * What sharing costs a service ({@link LentLatency}), and what it gains ({@link SimulatedDay}).
 *
 * <p>Arguments: {@code [--json] [nodes (500, at least 10)] [hours (24)] [rounds of the latency (5)]}; environment:
 * {@code SLIPWAY_ROOT}.
 */
public final class Utilization {
    private Utilization() {}

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 500, 24, 5);
        LentLatency.measure(given.number(2), Duration.ofSeconds(4)).print(false);
        SimulatedDay.run(Math.max(10, given.number(0)), Duration.ofHours(given.number(1)))
                .print(given.json());
    }
}
