package io.slipway.services.http;

import io.slipway.client.ServicePlan;
import io.slipway.client.ServicePlan.Phase;
import io.slipway.client.ServicePlan.Status;
import io.slipway.client.ServicePlan.Step;
import io.slipway.services.plan.Blocker;
import io.slipway.services.plan.Note;
import io.slipway.services.plan.PhaseRun;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.plan.StepRun;
import io.slipway.services.plan.Work;
import io.slipway.services.run.PlanView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes plans as the API of the DC/OS service SDK does.
 *
 * @see <a href="https://github.com/mesosphere/dcos-commons">dcos-commons: PlanInfo</a>
 */
final class PlanJson {
    private static final String SERIAL = "serial";

    private PlanJson() {}

    static ServicePlan write(PlanView view) {
        PlanRun run = view.run();
        boolean started = !run.startedAt().equals(Instant.EPOCH);
        List<Phase> phases =
                run.phases().stream().map(phase -> phase(phase, view)).toList();
        return new ServicePlan(
                started ? run.id() : "",
                Optional.of(run.startedAt()).filter(_ -> started),
                Optional.ofNullable(run.finishedAt()).filter(_ -> started),
                phases,
                run.steps()
                        .filter(step -> step.state() == StepRun.State.ERROR)
                        .map(step -> step.name() + ": " + step.result())
                        .toList(),
                view.problem(),
                run.isActive() || run.isComplete()
                        ? status(phases.stream().map(Phase::status).toList(), false)
                        : Status.WAITING,
                SERIAL);
    }

    private static Phase phase(PhaseRun phase, PlanView view) {
        List<Step> steps =
                phase.steps().stream().map(step -> step(step, phase, view)).toList();
        Status status = status(
                steps.stream().map(Step::status).toList(),
                phase.isHeld() && view.run().isActive());
        return new Phase(
                phase.id(), phase.name(), steps, status, phase.strategy().text());
    }

    /** The plan {@code deploy}, which every service has: the deployment of the app. */
    static ServicePlan deploy(ServiceSpec spec, ServiceState state) {
        return nodes(spec, state, state.indexes());
    }

    /** The nodes that are missing or not healthy, unless a deployment explains that. */
    static ServicePlan recovery(ServiceSpec spec, ServiceState state) {
        return nodes(
                spec,
                state,
                state.indexes().stream()
                        .filter(index -> state.deployment().isEmpty()
                                && state.node(index)
                                        .filter(ServiceState.Node::healthy)
                                        .isEmpty())
                        .toList());
    }

    private static ServicePlan nodes(ServiceSpec spec, ServiceState state, List<Integer> indexes) {
        List<Step> steps =
                indexes.stream().map(index -> node(spec, state, index)).toList();
        Status status = status(steps.stream().map(Step::status).toList(), false);
        Phase phase = new Phase(state.app(), spec.pod(), steps, status, SERIAL);
        return new ServicePlan("", Optional.empty(), Optional.empty(), List.of(phase), List.of(), "", status, SERIAL);
    }

    private static Step node(ServiceSpec spec, ServiceState state, int index) {
        ServiceState.Node node = state.node(index).orElse(null);
        String name = spec.nodeName(index) + ":[node]";
        String reason = reason(node, state);
        return new Step(
                state.app() + "/" + index,
                name,
                node == null ? Status.PENDING : reason.isEmpty() ? Status.COMPLETE : Status.STARTING,
                name + " " + (reason.isEmpty() ? "runs" : reason),
                Optional.empty(),
                reason,
                Optional.empty(),
                Optional.empty(),
                node == null ? Optional.of(blockers(state.blockers(), state.whyWaiting())) : Optional.empty(),
                Optional.empty());
    }

    private static String reason(ServiceState.@Nullable Node node, ServiceState state) {
        if (node == null) {
            return state.whyWaiting().isEmpty() ? "has no task yet" : state.whyWaiting();
        }
        if (!node.current()) {
            return "runs an earlier definition of the app";
        }
        return node.healthy() ? "" : "its task on " + node.host() + " is " + node.status() + ", not healthy yet";
    }

    /** Returns what each agent lacks; without agents only the reason, if there is one. */
    static List<ServicePlan.Blocker> blockers(List<Blocker> blockers, String reason) {
        return blockers.isEmpty() && !reason.isEmpty()
                ? List.of(new ServicePlan.Blocker(Optional.empty(), reason, Optional.empty(), Optional.empty()))
                : blockers.stream()
                        .map(one -> new ServicePlan.Blocker(
                                Optional.of(one.agent()), one.what(), Optional.of(one.have()), Optional.of(one.want())))
                        .toList();
    }

    private static Step step(StepRun step, PhaseRun phase, PlanView view) {
        Note note = view.notes().get(step.id());
        String reason = note == null ? step.result() : note.reason();
        return new Step(
                step.id(),
                step.name(),
                status(step, phase, note, view.run().isActive()),
                step.name() + (reason.isEmpty() ? "" : ": " + reason),
                Optional.of(step.attempt()),
                reason,
                Optional.ofNullable(step.startedAt()),
                Optional.ofNullable(step.finishedAt()),
                Optional.of(note != null && note.delayed() ? blockers(note.blockers(), note.reason()) : List.of()),
                Optional.ofNullable(note)
                        .filter(one -> !one.unit().isEmpty())
                        .map(one -> new ServicePlan.Progress(one.done(), one.total(), one.unit())));
    }

    private static Status status(StepRun step, PhaseRun phase, @Nullable Note note, boolean active) {
        boolean delayed = note != null && note.delayed();
        Status working = step.work().kind() == Work.Kind.RUN ? Status.STARTED : Status.STARTING;
        return switch (step.state()) {
            case COMPLETE -> Status.COMPLETE;
            case ERROR -> Status.ERROR;
            case STARTED -> !active ? Status.PENDING : delayed ? Status.DELAYED : working;
            case PENDING -> active && phase.isHeld() ? Status.WAITING : delayed ? Status.DELAYED : Status.PENDING;
        };
    }

    /** The status of a phase or plan from those of its parts. */
    private static Status status(List<Status> parts, boolean held) {
        if (parts.contains(Status.ERROR)) {
            return Status.ERROR;
        }
        if (parts.stream().allMatch(Status.COMPLETE::equals)) {
            return Status.COMPLETE;
        }
        if (parts.stream().anyMatch(part -> part.isRunning() && part != Status.DELAYED)) {
            return Status.IN_PROGRESS;
        }
        if (held || parts.contains(Status.WAITING)) {
            return Status.WAITING;
        }
        if (parts.contains(Status.DELAYED)) {
            return Status.DELAYED;
        }
        return parts.contains(Status.COMPLETE) ? Status.IN_PROGRESS : Status.PENDING;
    }
}
