package io.slipway.services.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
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
import org.jspecify.annotations.Nullable;

/**
 * The JSON of plans, as in the API of the DC/OS service SDK. Steps have more fields: {@code reason}, {@code
 * startedAt}, {@code finishedAt}, {@code attempt}, {@code blockedBy} and {@code progress}.
 *
 * @see <a href="https://github.com/mesosphere/dcos-commons">dcos-commons: PlanInfo</a>
 */
final class PlanJson {
    private static final String COMPLETE = "COMPLETE";
    private static final String ERROR = "ERROR";
    private static final String PENDING = "PENDING";
    private static final String IN_PROGRESS = "IN_PROGRESS";
    private static final String WAITING = "WAITING";
    private static final String DELAYED = "DELAYED";

    private PlanJson() {}

    static ObjectNode write(PlanView view) {
        PlanRun run = view.run();
        ObjectNode json = Json.object();
        if (!run.startedAt().equals(Instant.EPOCH)) {
            json.put("id", run.id()).put("startedAt", run.startedAt().toString());
        }
        if (run.finishedAt() != null && json.has("startedAt")) {
            json.put("finishedAt", run.finishedAt().toString());
        }
        ArrayNode phases = json.putArray("phases");
        for (PhaseRun phase : run.phases()) {
            ObjectNode each = phases.addObject().put("id", phase.id()).put("name", phase.name());
            ArrayNode steps = each.putArray("steps");
            phase.steps().forEach(step -> steps.add(step(step, phase, view)));
            each.put("status", status(steps, phase.isHeld() && run.isActive()))
                    .put("strategy", phase.strategy().text());
        }
        ArrayNode errors = json.putArray("errors");
        run.steps()
                .filter(step -> step.state() == StepRun.State.ERROR)
                .forEach(step -> errors.add(step.name() + ": " + step.result()));
        if (!view.problem().isEmpty()) {
            json.put("reason", view.problem());
        }
        return json.put("status", run.isActive() || run.isComplete() ? status(phases, false) : WAITING)
                .put("strategy", "serial");
    }

    /** The plan {@code deploy}, which every service has: the deployment of the app. */
    static ObjectNode deploy(ServiceSpec spec, ServiceState state) {
        return nodes(spec, state, state.indexes());
    }

    /** The nodes that are missing or not healthy, unless a deployment explains that. */
    static ObjectNode recovery(ServiceSpec spec, ServiceState state) {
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

    private static ObjectNode nodes(ServiceSpec spec, ServiceState state, List<Integer> indexes) {
        ObjectNode json = Json.object();
        ObjectNode phase =
                json.putArray("phases").addObject().put("id", state.app()).put("name", spec.pod());
        ArrayNode steps = phase.putArray("steps");
        for (int index : indexes) {
            ServiceState.Node node = state.node(index).orElse(null);
            String name = spec.nodeName(index);
            ObjectNode step =
                    steps.addObject().put("id", state.app() + "/" + index).put("name", name + ":[node]");
            String reason = reason(node, state);
            step.put("status", node == null ? PENDING : reason.isEmpty() ? COMPLETE : "STARTING")
                    .put("message", name + ":[node] " + (reason.isEmpty() ? "runs" : reason))
                    .put("reason", reason);
            if (node == null) {
                blockers(step, state.blockers(), state.whyWaiting());
            }
        }
        phase.put("status", status(steps, false)).put("strategy", "serial");
        json.putArray("errors");
        return json.put("status", phase.path("status").asText()).put("strategy", "serial");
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

    /** What each agent lacks; without agents only the reason. */
    private static void blockers(ObjectNode step, List<Blocker> blockers, String reason) {
        ArrayNode blocked = step.putArray("blockedBy");
        blockers.forEach(blocker -> blocked.add(write(blocker)));
        if (blockers.isEmpty() && !reason.isEmpty()) {
            blocked.addObject().put("what", reason);
        }
    }

    static ObjectNode write(Blocker blocker) {
        return Json.object()
                .put("agent", blocker.agent())
                .put("what", blocker.what())
                .put("have", blocker.have())
                .put("want", blocker.want());
    }

    private static ObjectNode step(StepRun step, PhaseRun phase, PlanView view) {
        Note note = view.notes().get(step.id());
        String reason = note == null ? step.result() : note.reason();
        ObjectNode json = Json.object()
                .put("id", step.id())
                .put("name", step.name())
                .put("status", status(step, phase, note, view.run().isActive()))
                .put("message", step.name() + (reason.isEmpty() ? "" : ": " + reason))
                .put("attempt", step.attempt())
                .put("reason", reason);
        if (step.startedAt() != null) {
            json.put("startedAt", step.startedAt().toString());
        }
        if (step.finishedAt() != null) {
            json.put("finishedAt", step.finishedAt().toString());
        }
        if (note != null && note.delayed()) {
            blockers(json, note.blockers(), note.reason());
        } else {
            json.putArray("blockedBy");
        }
        if (note != null && !note.unit().isEmpty()) {
            json.putObject("progress")
                    .put("done", note.done())
                    .put("total", note.total())
                    .put("unit", note.unit());
        }
        return json;
    }

    private static String status(StepRun step, PhaseRun phase, @Nullable Note note, boolean active) {
        return switch (step.state()) {
            case COMPLETE -> COMPLETE;
            case ERROR -> ERROR;
            case STARTED ->
                !active
                        ? PENDING
                        : note != null && note.delayed()
                                ? DELAYED
                                : step.work().kind() == Work.Kind.RUN ? "STARTED" : "STARTING";
            case PENDING -> active && phase.isHeld() ? WAITING : note != null && note.delayed() ? DELAYED : PENDING;
        };
    }

    /** The status of a phase or plan from those of its parts. */
    private static String status(ArrayNode parts, boolean held) {
        List<String> all = new java.util.ArrayList<>();
        parts.forEach(part -> all.add(part.path("status").asText()));
        if (all.contains(ERROR)) {
            return ERROR;
        }
        if (all.stream().allMatch(COMPLETE::equals)) {
            return COMPLETE;
        }
        if (all.contains("STARTING") || all.contains("STARTED") || all.contains(IN_PROGRESS)) {
            return IN_PROGRESS;
        }
        if (held || all.contains(WAITING)) {
            return WAITING;
        }
        return all.contains(DELAYED) ? DELAYED : all.contains(COMPLETE) ? IN_PROGRESS : PENDING;
    }
}
