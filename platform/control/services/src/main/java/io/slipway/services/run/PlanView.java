package io.slipway.services.run;

import io.slipway.services.plan.Note;
import io.slipway.services.plan.PlanRun;
import java.util.Map;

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
}
