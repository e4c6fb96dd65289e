package io.slipway.services.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a plan. Immutable.
 *
 * @param id unique in the cluster
 * @param app the id of the app
 * @param plan the name of the plan
 * @param parameters the user's values for operations
 * @param startedAt when it was started
 * @param finishedAt when it completed or was stopped; null while it is active
 * @param phases one after the other
 */
public record PlanRun(
        String id,
        String app,
        String plan,
        Map<String, String> parameters,
        Instant startedAt,
        @Nullable Instant finishedAt,
        List<PhaseRun> phases) {
    /** Copies the collections. */
    public PlanRun {
        parameters = Map.copyOf(parameters);
        phases = List.copyOf(phases);
    }

    /** The parameter of an update that names its deployment. */
    public static final String DEPLOYMENT = "deployment";

    /** Whether it gives the nodes the present definition of the app, for a deployment. */
    public boolean isUpdate() {
        return plan.equals(ServiceSpec.UPDATE);
    }

    /** The id of the deployment of an update; empty for other plans. */
    public String deployment() {
        return isUpdate() ? parameters.getOrDefault(DEPLOYMENT, "") : "";
    }

    /** The values for operations of nodes, which refuse unknown ones: all but those that only the master uses. */
    public Map<String, String> operationParameters() {
        Map<String, String> values = new TreeMap<>(parameters);
        values.remove(Planner.ONLY_LOST);
        values.remove(Planner.DELETE_DATA);
        return values;
    }

    /** Whether steps can still start or end. */
    public boolean isActive() {
        return finishedAt == null;
    }

    /** Whether a step has failed and no other one is under way. */
    public boolean hasFailed() {
        return steps().anyMatch(step -> step.state() == StepRun.State.ERROR)
                && steps().noneMatch(step -> step.state() == StepRun.State.STARTED);
    }

    /** Whether it restarts nodes or works on several of them, so that no other such plan may run. */
    public boolean isExclusive() {
        return steps().anyMatch(step ->
                step.work().kind() != Work.Kind.RUN || step.work().on() != Work.On.ONE);
    }

    /** Whether all its steps have succeeded. */
    public boolean isComplete() {
        return phases.stream().allMatch(PhaseRun::isComplete);
    }

    /** All steps, phase by phase. */
    public Stream<StepRun> steps() {
        return phases.stream().flatMap(phase -> phase.steps().stream());
    }

    /** The step that a node knows by this id. */
    public Optional<StepRun> ofNode(String nodeStep) {
        return steps().filter(step -> step.nodeStep().equals(nodeStep)).findFirst();
    }

    /**
     * The same run, which takes over the restarts that an earlier one has begun, so that no other node stops meanwhile.
     *
     * @param state the tasks that still run
     */
    public PlanRun after(PlanRun earlier, ServiceState state) {
        return withPhases(phase -> phase.withSteps(step -> earlier.steps()
                .filter(begun -> begun.state() == StepRun.State.STARTED
                        && begun.work().kind() == Work.Kind.RESTART
                        && step.work().kind() == Work.Kind.RESTART
                        && begun.instance() == step.instance()
                        && state.node(step.instance())
                                .filter(node -> node.task().equals(begun.task()))
                                .isPresent())
                .findFirst()
                .map(begun -> step.started(begun.instance(), begun.task(), Objects.requireNonNull(begun.startedAt())))
                .orElse(step)));
    }

    PlanRun withPhases(UnaryOperator<PhaseRun> change) {
        return new PlanRun(
                id,
                app,
                plan,
                parameters,
                startedAt,
                finishedAt,
                phases.stream().map(change).toList());
    }

    PlanRun withStep(StepRun changed) {
        return withPhases(phase -> phase.withSteps(step -> step.id().equals(changed.id()) ? changed : step));
    }

    PlanRun finished(@Nullable Instant when) {
        return new PlanRun(id, app, plan, parameters, startedAt, when, phases);
    }
}
