package io.slipway.services.plan;

import io.slipway.http.HttpError;
import io.slipway.services.plan.StepRun.State;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Creates the steps of a plan for the present nodes of its service. */
public final class Planner {
    /** The parameter that names one node, such as {@code kafka-1}. */
    public static final String POD = "pod";

    /**
     * The parameter that lets nodes stop whose data has no other replica. Updates have it by default, because such a
     * node would never get a new definition.
     */
    public static final String ALLOW_UNAVAILABLE = "allow_unavailable";

    /**
     * The parameter of a replacement that started by itself: the node is only replaced while its agent is unreachable.
     */
    public static final String ONLY_LOST = "only_lost";

    /** The parameter by which a user accepts that a plan deletes the only copy of data. */
    public static final String DELETE_DATA = "delete_data";

    private Planner() {}

    /**
     * Creates a run with all its steps.
     *
     * @param id of the run; the ids of phases and steps are derived from it
     * @param parameters the user's values
     * @throws HttpError if the plan does not exist or the parameters do not fit
     */
    public static PlanRun create(
            String id, String plan, ServiceSpec spec, ServiceState state, Map<String, String> parameters, Instant now) {
        PlanSpec definition = spec.plans().get(plan);
        if (definition == null) {
            throw new HttpError(
                    400,
                    state.app() + " has no plan '" + plan + "' to start, only "
                            + String.join(", ", spec.plans().keySet()));
        }
        Optional<Integer> pod = pod(spec, state, parameters);
        boolean replaces = definition.phases().stream()
                .flatMap(phase -> phase.work().stream())
                .anyMatch(work -> work.kind() == Work.Kind.REPLACE);
        if (replaces && pod.isEmpty()) {
            throw new HttpError(
                    400,
                    "the plan '" + plan + "' deletes the data of a node: name the node with the" + " parameter " + POD
                            + ", such as " + POD + "=" + spec.nodeName(0));
        }
        Map<String, String> all = new LinkedHashMap<>(parameters);
        if (plan.equals(ServiceSpec.UPDATE)) {
            all.put(PlanRun.DEPLOYMENT, state.isUpdatedByPlan() ? state.deployment() : "");
            all.putIfAbsent(ALLOW_UNAVAILABLE, "true");
        }
        return new PlanRun(id, state.app(), plan, all, now, null, phases(id, definition, spec, state, pod));
    }

    /** The refusal of an update without a deployment. */
    public static HttpError nothingToUpdate(ServiceState state) {
        return new HttpError(
                400,
                "no deployment changes " + state.app() + " now. The plan '" + ServiceSpec.UPDATE
                        + "' starts by itself when its definition changes; to restart all nodes, use the plan '"
                        + ServiceSpec.RESTART + "'");
    }

    private static List<PhaseRun> phases(
            String id, PlanSpec definition, ServiceSpec spec, ServiceState state, Optional<Integer> pod) {
        List<PhaseRun> phases = new ArrayList<>();
        for (PlanSpec.Phase phase : definition.phases()) {
            List<StepRun> steps = new ArrayList<>();
            for (Work work : phase.work()) {
                for (int instance : instances(work, pod, state)) {
                    steps.add(step(id + "/" + phase.name() + "/" + steps.size(), work, instance, spec));
                }
            }
            phases.add(new PhaseRun(
                    uuid(id + "/" + phase.name()),
                    phase.name(),
                    phase.strategy(),
                    phase.strategy().isCanary() ? 0 : PhaseRun.ALL,
                    false,
                    steps));
        }
        return phases;
    }

    /** A plan that was never started, with the steps that it would have for all nodes. */
    public static PlanRun preview(String plan, ServiceSpec spec, ServiceState state) {
        PlanSpec definition = Objects.requireNonNull(spec.plans().get(plan));
        return new PlanRun(
                plan,
                state.app(),
                plan,
                Map.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                phases(state.app() + "/" + plan, definition, spec, state, Optional.empty()).stream()
                        .map(Planner::withoutRepetitions)
                        .toList());
    }

    /** Until a node is named, work for it and the same work for the others both have a step for each node. */
    private static PhaseRun withoutRepetitions(PhaseRun phase) {
        Set<String> names = new HashSet<>();
        List<StepRun> steps = phase.steps().stream()
                .filter(step -> names.add(step.name()) || step.work().on() != Work.On.OTHERS)
                .toList();
        return new PhaseRun(phase.id(), phase.name(), phase.strategy(), phase.permits(), phase.interrupted(), steps);
    }

    private static Optional<Integer> pod(ServiceSpec spec, ServiceState state, Map<String, String> parameters) {
        String name = parameters.get(POD);
        if (name == null) {
            return Optional.empty();
        }
        Optional<Integer> instance = spec.instance(name);
        if (instance.isEmpty()
                || (instance.get() >= state.target()
                        && state.node(instance.get()).isEmpty())) {
            throw new HttpError(
                    400,
                    "there is no node '" + name + "', only "
                            + String.join(
                                    ", ",
                                    state.indexes().stream().map(spec::nodeName).toList()));
        }
        return instance;
    }

    private static List<Integer> instances(Work work, Optional<Integer> pod, ServiceState state) {
        return switch (work.on()) {
            case ONE -> List.of(pod.orElse(-1));
            case EACH -> pod.map(List::of).orElseGet(() -> state.indexes());
            case OTHERS ->
                state.indexes().stream()
                        .filter(index -> pod.isEmpty() || !pod.get().equals(index))
                        .toList();
        };
    }

    private static StepRun step(String path, Work work, int instance, ServiceSpec spec) {
        String node = instance < 0 ? spec.pod() : spec.nodeName(instance);
        return new StepRun(
                uuid(path), node + ":[" + work.text() + "]", work, instance, State.PENDING, 1, "", "", null, null);
    }

    private static String uuid(String path) {
        return UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
