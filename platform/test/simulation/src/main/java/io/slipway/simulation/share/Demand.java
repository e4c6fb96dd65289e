package io.slipway.simulation.share;

import io.slipway.resources.Resources;

/**
 * Equal tasks that a role wants.
 *
 * @param name unique among all demands
 * @param task the resources of one task
 * @param kept how many run already and keep their place
 * @param wanted how many should run, at least {@code kept}
 */
public record Demand(String role, String name, Resources task, int kept, int wanted) {
    /** @throws IllegalArgumentException if fewer tasks are wanted than kept, or a task needs nothing */
    public Demand {
        if (kept < 0 || wanted < kept) {
            throw new IllegalArgumentException(name + " keeps " + kept + " tasks and wants " + wanted);
        }
        if (task.isEmpty()) {
            throw new IllegalArgumentException("a task of " + name + " needs no resources");
        }
    }
}
