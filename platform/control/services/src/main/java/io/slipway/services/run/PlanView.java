package io.slipway.services.run;

import io.slipway.runtime.health.Problem;
import io.slipway.services.plan.Note;
import io.slipway.services.plan.PhaseRun;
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

    /** What the run needs a person for; empty if it continues by itself. */
    Optional<Problem> needsPerson() {
        String plan = "slipway service " + run.app().substring(1) + " plan ";
        return trouble()
                .map(why -> Problem.critical("plan-failed", run.app(), why, plan + "show " + run.plan()))
                .or(() -> held().map(phase -> Problem.warning(
                        "plan-waiting",
                        run.app(),
                        "plan '" + run.plan() + "' " + (phase.interrupted() ? "is paused" : "waits for approval")
                                + " in phase " + phase.name(),
                        plan + "resume " + run.plan())))
                .map(found -> found.withPart(run.plan()).withPath(run.app()));
    }

    private Optional<PhaseRun> held() {
        return run.phases().stream()
                .filter(phase -> !phase.isComplete())
                .findFirst()
                .filter(phase -> phase.isHeld()
                        && phase.steps().stream().noneMatch(step -> step.state() == StepRun.State.STARTED));
    }

    /** Why the run cannot continue by itself; empty if it can. */
    private Optional<String> trouble() {
        return run.steps()
                .filter(step -> step.state() == StepRun.State.ERROR)
                .findFirst()
                .map(step -> "step " + step.name() + " failed: " + step.result()
                        + "; restart the step or stop the plan, see 'slipway service --help'")
                .or(() -> Optional.of(problem).filter(text -> !text.isEmpty()))
                .map(why -> "plan '" + run.plan() + "' of " + run.app() + ": " + why);
    }
}
