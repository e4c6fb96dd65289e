package io.slipway.services.run;

import io.slipway.services.plan.Note;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.StepRun;
import java.util.Map;
import java.util.Optional;

/**
 * A run with what its steps do now.
 *
 * @param run as it is recorded
 * @param notes by step id; empty if it is not active
 * @param problem why the state of the service is not known; empty if it is
 */
public record PlanView(PlanRun run, Map<String, Note> notes, String problem) {
    /** Copies the map. */
    public PlanView {
        notes = Map.copyOf(notes);
    }

    /** Why the run cannot continue by itself; empty if it can. */
    Optional<String> trouble() {
        return run.steps()
                .filter(step -> step.state() == StepRun.State.ERROR)
                .findFirst()
                .map(step -> "step " + step.name() + " failed: " + step.result()
                        + "; restart the step or stop the plan, see 'slipway service --help'")
                .or(() -> Optional.of(problem).filter(text -> !text.isEmpty()))
                .map(why -> "plan '" + run.plan() + "' of " + run.app() + ": " + why);
    }
}
