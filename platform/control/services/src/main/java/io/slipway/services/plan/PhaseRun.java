package io.slipway.services.plan;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A phase of a plan that was started. Immutable.
 *
 * @param id unique in the cluster
 * @param name from its definition
 * @param strategy how many steps run at the same time
 * @param permits how many steps may have been started so far; {@link #ALL} without a limit
 * @param interrupted whether the operator has paused it: no further step starts
 * @param steps in their order
 */
public record PhaseRun(
        String id, String name, Strategy strategy, int permits, boolean interrupted, List<StepRun> steps) {
    /** Any number of steps may start. */
    public static final int ALL = Integer.MAX_VALUE;

    /** Copies the list. */
    public PhaseRun {
        steps = List.copyOf(steps);
    }

    /** Whether all its steps have succeeded. */
    public boolean isComplete() {
        return steps.stream().allMatch(step -> step.state() == StepRun.State.COMPLETE);
    }

    /** Whether it waits for the operator before the next step. */
    public boolean isHeld() {
        long begun = steps.stream()
                .filter(step -> step.state() != StepRun.State.PENDING)
                .count();
        return interrupted || begun >= permits;
    }

    PhaseRun interrupt() {
        return new PhaseRun(id, name, strategy, permits, true, steps);
    }

    /** Ends an interruption; without one, the next part of a canary phase may start. */
    PhaseRun proceed() {
        int more = interrupted || permits == ALL ? permits : permits == 0 ? 1 : ALL;
        return new PhaseRun(id, name, strategy, more, false, steps);
    }

    PhaseRun withSteps(UnaryOperator<StepRun> change) {
        return new PhaseRun(
                id,
                name,
                strategy,
                permits,
                interrupted,
                steps.stream().map(change).toList());
    }
}
