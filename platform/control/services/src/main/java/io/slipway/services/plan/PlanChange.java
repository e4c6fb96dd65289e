package io.slipway.services.plan;

import io.slipway.services.plan.StepRun.State;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What an operator can do with a plan that was started. */
public enum PlanChange {
    /** Starts no further step. Steps that have started end. */
    INTERRUPT("interrupt"),
    /** Ends an interruption, or starts the next part of a canary phase. */
    CONTINUE("continue"),
    /** Ends the run. Operations of nodes are interrupted; a node that is being restarted starts again. */
    STOP("stop"),
    /** Counts a step, or all of a phase, as complete. */
    FORCE_COMPLETE("forceComplete"),
    /** Repeats a step, a phase, or the whole plan. */
    RESTART("restart");

    private final String command;

    PlanChange(String command) {
        this.command = command;
    }

    /** The exception for a plan, phase or step that does not exist. */
    public static NotFoundException notFound() {
        return new NotFoundException();
    }

    /** The name in the API. */
    public String command() {
        return command;
    }

    /** There is no phase or step with this name or id. */
    public static final class NotFoundException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotFoundException() {
            super("Element not found");
        }
    }

    /**
     * The changed run; the same one if there is nothing to change.
     *
     * @param phase name or id; empty for all
     * @param step name or id; empty for all steps of the phase
     * @throws NotFoundException if there is no such phase or step
     */
    public PlanRun apply(PlanRun run, Optional<String> phase, Optional<String> step, Instant now) {
        boolean known = run.phases().stream()
                .filter(each -> fits(phase, each.id(), each.name()))
                .anyMatch(each ->
                        step.isEmpty() || each.steps().stream().anyMatch(one -> fits(step, one.id(), one.name())));
        if (!known) {
            throw new NotFoundException();
        }
        UnaryOperator<PhaseRun> change = switch (this) {
            case INTERRUPT -> PhaseRun::interrupt;
            case CONTINUE -> PhaseRun::proceed;
            case STOP -> each -> each;
            case FORCE_COMPLETE ->
                each -> each.withSteps(one -> fits(step, one.id(), one.name()) && one.state() != State.COMPLETE
                        ? one.ended(State.COMPLETE, "completed by the operator", now)
                        : one);
            case RESTART ->
                each -> each.withSteps(
                        one -> fits(step, one.id(), one.name()) && one.state() != State.PENDING ? one.again() : one);
        };
        Optional<String> chosen = this == CONTINUE && phase.isEmpty() ? waiting(run) : phase;
        PlanRun changed = run.withPhases(each -> fits(chosen, each.id(), each.name()) ? change.apply(each) : each);
        if (this == STOP) {
            return run.isActive() ? changed.finished(now) : run;
        }
        return changed.equals(run) ? run : changed.finished(changed.isComplete() ? now : null);
    }

    /** The phase that a 'continue' without a phase concerns: all if one is interrupted, else the one at work. */
    private static Optional<String> waiting(PlanRun run) {
        return run.phases().stream().anyMatch(PhaseRun::interrupted)
                ? Optional.empty()
                : run.phases().stream()
                        .filter(each -> !each.isComplete())
                        .findFirst()
                        .map(PhaseRun::id);
    }

    private static boolean fits(Optional<String> wanted, String id, String name) {
        return wanted.isEmpty() || wanted.get().equals(id) || wanted.get().equals(name);
    }
}
