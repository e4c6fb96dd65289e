package io.slipway.services.plan;

import java.util.List;

/**
 * A plan as a package defines it.
 *
 * @param phases one after the other
 */
public record PlanSpec(List<Phase> phases) {
    /** Copies the list. */
    public PlanSpec {
        phases = List.copyOf(phases);
    }

    /**
     * A part of a plan.
     *
     * @param name unique in the plan
     * @param strategy how many of its steps run at the same time
     * @param work what is done; a step for each of them and each of its nodes
     */
    public record Phase(String name, Strategy strategy, List<Work> work) {
        /** Copies the list. */
        public Phase {
            work = List.copyOf(work);
        }
    }

    /** A plan with one phase, in which each node does the same, one after the other. */
    static PlanSpec ofEach(String phase, Work.Kind kind) {
        return new PlanSpec(List.of(new Phase(phase, Strategy.SERIAL, List.of(new Work(kind, "", Work.On.EACH, "")))));
    }
}
