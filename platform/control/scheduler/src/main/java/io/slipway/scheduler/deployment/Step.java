package io.slipway.scheduler.deployment;

import java.util.List;

/**
 * The actions that a deployment performs in parallel.
 *
 * @param actions at least one
 */
public record Step(List<Action> actions) {
    /** @throws IllegalArgumentException without actions */
    public Step {
        actions = List.copyOf(actions);
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("a step of a deployment needs at least one action");
        }
    }
}
