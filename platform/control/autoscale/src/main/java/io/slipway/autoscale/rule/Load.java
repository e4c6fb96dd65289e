package io.slipway.autoscale.rule;

import java.util.List;

/**
 * The values of one metric for the instances of an app.
 *
 * @param measured of the instances that count
 * @param outdated those of {@code measured} that run an earlier version
 * @param missing instances that should have a value, and have none
 * @param warming instances that take their share of the work, but whose values do not count yet
 * @param pending instances that do no work: they wait, start, or fail their checks
 */
public record Load(List<Double> measured, List<Double> outdated, int missing, int warming, int pending) {
    /** Copies the lists. */
    public Load {
        measured = List.copyOf(measured);
        outdated = List.copyOf(outdated);
    }
}
