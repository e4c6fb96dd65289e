package io.slipway.services.plan;

import io.slipway.services.plan.ServiceState.Node;
import io.slipway.services.plan.StepRun.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The state machine of plans. It uses only the recorded run, the present state of the service and fresh replies, so it
 * continues after a failover. All transitions of a step:
 *
 * <ul>
 *   <li>Pending to Started: its phase has its turn, and for a restart or replacement all other nodes are healthy and
 *       the node itself says that it may stop. A replacement also needs {@link Copies}. The task to end
 *       is recorded, so it is never ended twice.
 *   <li>Pending to Started in the plan {@code update}: the node runs the present definition, so no task is ended.
 *       A step with a question leaves that to the node.
 *   <li>Pending to Complete: the node says that it needs no restart, or the app has no such instance any more. After a
 *       scale-in, the surplus nodes leave before any other is restarted.
 *   <li>Pending to Complete: the step is an operation on a node that the plan replaces later, and the node is not
 *       healthy. On a healthy node, such a step starts when the node may stop.
 *   <li>Started to Complete: the instance has another task, which is healthy and in sync; or the operation succeeded.
 *   <li>Started to Started in the plan {@code update}: the other task runs an earlier definition, so it is ended, too.
 *       Restarts of other plans do so if it is not healthy: the update with the correction waits for them.
 *   <li>Started to Error: the operation failed. No further step of the plan starts.
 * </ul>
 *
 * <p>There is no time limit: a step that cannot go on is delayed and says why. At most one step changes at a time, and
 * replies from before the change do not count. The plan {@code update} ends with its deployment.
 */
public final class PlanMachine {
    /** The name of the port at which nodes answer. */
    public static final String PORT = "health";

    /** The question whether the node may stop now. */
    public static final String MAY_STOP = "may-stop";

    /** The question whether a node has caught up. */
    public static final String IN_SYNC = "in-sync";

    static final String HAS_LEFT = "has-left";

    /** The operation that is needed most when no node is healthy. */
    private static final String RESTORE = "restore";

    private static final String SAFE_VALUE = "[A-Za-z0-9,._-]*";

    private final PlanRun run;
    private final Map<String, String> parameters;
    private final boolean updates;
    private final ServiceState state;
    private final Function<Request, Optional<Reply>> replies;
    private final Instant now;
    private final List<Request> requests = new ArrayList<>();
    private final Map<String, Note> notes = new LinkedHashMap<>();

    private PlanMachine(PlanRun run, ServiceState state, Function<Request, Optional<Reply>> replies, Instant now) {
        this.run = run;
        this.parameters = run.parameters();
        this.updates = run.isUpdate();
        this.state = state;
        this.replies = replies;
        this.now = now;
    }

    /**
     * What happens next.
     *
     * @param run the run after at most one change
     * @param requests to be sent once the run is recorded
     * @param notes by step id: what the steps do or wait for
     */
    public record Next(PlanRun run, List<Request> requests, Map<String, Note> notes) {
        /** Copies the collections. */
        public Next {
            requests = List.copyOf(requests);
            notes = Map.copyOf(notes);
        }
    }

    /**
     * Decides.
     *
     * @param replies the latest reply to a request, if it was sent after the last change of the run
     */
    public static Next next(PlanRun run, ServiceState state, Function<Request, Optional<Reply>> replies, Instant now) {
        if (!run.isActive()) {
            return new Next(run, List.of(), Map.of());
        }
        if (run.isComplete() || isOutdated(run, state)) {
            return new Next(run.finished(now), List.of(), Map.of());
        }
        PlanMachine machine = new PlanMachine(run, state, replies, now);
        PhaseRun phase = run.phases().stream()
                .filter(each -> !each.isComplete())
                .findFirst()
                .orElseThrow();
        PlanRun after = machine.changed(phase).map(run::withStep).orElse(run);
        return new Next(after, machine.requests, machine.notes);
    }

    /** Whether it is an update whose deployment was cancelled: the nodes keep the definitions that they have. */
    private static boolean isOutdated(PlanRun run, ServiceState state) {
        return run.isUpdate()
                && !run.deployment().equals(state.deployment())
                && !state.nodes().stream().allMatch(Node::current);
    }

    /** The step that changes; empty if all wait. */
    private Optional<StepRun> changed(PhaseRun phase) {
        boolean busy = false;
        boolean failed = false;
        boolean stopping = false;
        for (StepRun step : phase.steps()) {
            busy |= step.state() == State.STARTED;
            stopping |= isStopping(step);
            failed |= step.state() == State.ERROR;
            Optional<StepRun> ended = step.state() == State.STARTED ? progress(step) : Optional.empty();
            if (ended.isPresent()) {
                return ended;
            }
        }
        if (failed || stopping || phase.isHeld() || (busy && phase.strategy().isSerial() && !isDown())) {
            return Optional.empty();
        }
        List<StepRun> pending = phase.steps().stream()
                .filter(step -> step.state() == State.PENDING)
                .sorted(Comparator.comparingInt(this::turn))
                .toList();
        for (StepRun step : pending) {
            int requestsBefore = requests.size();
            Optional<StepRun> begun = begin(step, phase);
            boolean asked = requests.size() > requestsBefore && !notes.containsKey(step.id());
            if (begun.isPresent() || (asked && phase.strategy().isSerial())) {
                return begun;
            }
        }
        return Optional.empty();
    }

    /** Whether an update finds no healthy node. One may need the others to get healthy, so none is waited for. */
    private boolean isDown() {
        return updates && state.nodes().stream().noneMatch(Node::healthy);
    }

    /** Nodes that are down come first, then those that an update need not restart. */
    private int turn(StepRun step) {
        Node node = state.node(step.instance()).orElse(null);
        boolean needless = updates && node != null && node.current();
        return needless ? 1 : node == null || !node.healthy() ? 0 : 2;
    }

    /** Whether the node of a started step still runs its old task, so that the others do not miss it yet. */
    private boolean isStopping(StepRun step) {
        return step.state() == State.STARTED
                && !step.task().isEmpty()
                && state.node(step.instance())
                        .filter(node -> node.task().equals(step.task()))
                        .isPresent();
    }

    private Optional<StepRun> begin(StepRun step, PhaseRun phase) {
        if (step.instance() >= 0 && !state.indexes().contains(step.instance())) {
            String gone = "the app has no instance " + step.instance() + " any more";
            return Optional.of(step.ended(State.COMPLETE, gone, now));
        }
        if (step.work().kind() == Work.Kind.RUN) {
            return preparesReplacement(step) ? beginPreparation(step) : beginOperation(step);
        }
        Node node = state.node(step.instance()).orElse(null);
        if (node == null) {
            String lost = step.work().kind() == Work.Kind.REPLACE
                    ? ". If its agent is lost for good, 'slipway node remove' gives up its data there"
                    : "";
            return delayed(step, "instance " + step.instance() + " has no task" + waiting() + lost);
        }
        if (state.isLeaving(node)) {
            return delayed(
                    step,
                    "instance " + node.index() + " is leaving the service" + whyNot(reply(node, HAS_LEFT, "pending=")));
        }
        if (node.lostSince() == null && parameters.containsKey(Planner.ONLY_LOST) && !followsReplacement(step)) {
            return Optional.of(step.ended(State.COMPLETE, "its agent has returned", now));
        }
        Optional<String> absent = absent(node, step);
        if (absent.isPresent()) {
            return delayed(step, absent.get());
        }
        if (updates && node.current() && step.work().unless().isEmpty()) {
            return Optional.of(step.started(node.index(), "", now));
        }
        if (step.work().kind() == Work.Kind.RESTART && !node.obstacle().isEmpty()) {
            return delayed(step, node.obstacle());
        }
        if (!state.deployment().isEmpty() && !state.isUpdatedByPlan()) {
            return delayed(step, "deployment " + state.deployment() + " is changing the app");
        }
        String others = unhealthy(node);
        if (phase.strategy().isSerial() && node.healthy() && !others.isEmpty()) {
            return delayed(step, others);
        }
        if (!step.work().unless().isEmpty()) {
            Optional<Reply> needless = ask(node, step.work().unless(), "");
            if (needless.isEmpty()) {
                return Optional.empty();
            }
            if (needless.get() instanceof Reply.Answer answer
                    && answer.yes()
                    && !answer.reason().isEmpty()) {
                return Optional.of(step.ended(State.COMPLETE, answer.reason(), now));
            }
        }
        StepRun started = step.started(node.index(), node.task(), now);
        return step.work().kind() == Work.Kind.REPLACE && !hasCopies(step)
                ? Optional.empty()
                : onceItMayStop(node, stillPending(step, phase), started);
    }

    /** They were there when the plan started, which can be long ago. */
    private boolean hasCopies(StepRun step) {
        Copies copies = new Copies(state, step.instance());
        if (!copies.areRequired(parameters)) {
            return true;
        }
        Optional<Reply> reply = copies.witness()
                .map(other -> other.ports().containsKey(PORT)
                        ? reply(other, Copies.QUESTION, copies.query())
                        : Optional.of(Reply.noCondition()))
                .orElseGet(() -> Optional.of(copies.unasked()));
        Optional<String> doubt = reply.flatMap(Copies::doubt);
        doubt.ifPresent(reason -> delayed(step, "it may have the only copy of data: " + reason));
        return reply.isPresent() && doubt.isEmpty();
    }

    /** Whether it is a restart after this run has given up a node, which a returning agent does not undo. */
    private boolean followsReplacement(StepRun step) {
        return step.work().kind() == Work.Kind.RESTART
                && run.steps()
                        .filter(other -> other.work().kind() == Work.Kind.REPLACE)
                        .anyMatch(other -> !other.task().isEmpty());
    }

    /** The started step if the node says that it may stop. */
    private Optional<StepRun> onceItMayStop(Node node, String pending, StepRun started) {
        Optional<Reply> reply = ask(node, MAY_STOP, pending);
        if (reply.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> obstacle = obstacle(reply.get(), node);
        return obstacle.isPresent() ? delayed(started, obstacle.get()) : Optional.of(started);
    }

    /** Whether a later step replaces the node of this operation. */
    private boolean preparesReplacement(StepRun step) {
        return run.steps()
                .dropWhile(other -> !other.id().equals(step.id()))
                .skip(1)
                .anyMatch(later -> later.work().kind() == Work.Kind.REPLACE && later.instance() == step.instance());
    }

    /** Nodes are mostly replaced because they are broken, so the plan must not depend on their help. */
    private Optional<StepRun> beginPreparation(StepRun step) {
        Node node = state.node(step.instance()).orElse(null);
        if (node == null || !node.healthy() || node.lostSince() != null) {
            return Optional.of(step.ended(State.COMPLETE, "skipped, because the node is not healthy", now));
        }
        String others = unhealthy(node);
        return others.isEmpty() ? onceItMayStop(node, "", step.started(node.index(), "", now)) : delayed(step, others);
    }

    /** How to continue when an operation cannot end on a node that is to be replaced; empty for other nodes. */
    private String remedy(StepRun step) {
        return preparesReplacement(step)
                ? ". To replace the node without this step, run: slipway service "
                        + state.app().substring(1) + " plan skip " + run.plan() + " --step '" + step.name() + "'"
                : "";
    }

    /** Why the node cannot be restarted or replaced now although it has a task. */
    private Optional<String> absent(Node node, StepRun step) {
        if (node.paused()) {
            return Optional.of("it is paused; 'slipway service " + state.app().substring(1) + " resume "
                    + step.name().replaceFirst(":.*", "") + "' ends that");
        }
        return node.lostSince() != null && state.resident() && step.work().kind() == Work.Kind.RESTART
                ? Optional.of("its agent is unreachable since " + node.lostSince()
                        + "; it restarts when the agent returns, or on another agent when it is replaced")
                : Optional.empty();
    }

    private Optional<StepRun> beginOperation(StepRun step) {
        Optional<Node> node = step.instance() < 0
                ? state.anyNode(step.work().operation().equals(RESTORE))
                : state.node(step.instance()).filter(Node::runs);
        return node.isEmpty()
                ? delayed(step, (step.instance() < 0 ? "no instance is healthy" : "its node does not run") + waiting())
                : Optional.of(step.started(node.get().index(), "", now));
    }

    /** Why the node must not be stopped now. A node that is down cannot answer, and a restart is its cure. */
    private static Optional<String> obstacle(Reply reply, Node node) {
        if (reply instanceof Reply.Answer answer) {
            return answer.yes() ? Optional.empty() : Optional.of(answer.reason());
        }
        return reply instanceof Reply.Unreachable lost && node.healthy()
                ? Optional.of("cannot ask the node whether it may stop: " + lost.reason())
                : Optional.empty();
    }

    private Optional<StepRun> progress(StepRun step) {
        Node node = state.node(step.instance()).orElse(null);
        if (node == null) {
            // Without volumes, the new instance starts before the old one is gone, and gets another number.
            boolean others = state.nodes().size() >= state.target()
                    && state.nodes().stream().allMatch(Node::healthy);
            return others && !step.task().isEmpty()
                    ? Optional.of(step.ended(
                            State.COMPLETE,
                            state.resident()
                                    ? "the app has no instance " + step.instance() + " any more"
                                    : "another instance has taken its place",
                            now))
                    : delayed(step, "the new task is not placed yet" + waiting() + remedy(step));
        }
        if (step.work().kind() == Work.Kind.RUN) {
            return operate(step, node);
        }
        if (node.task().equals(step.task())) {
            Optional<String> absent = node.paused() ? Optional.empty() : absent(node, step);
            if (absent.isPresent()) {
                return delayed(step, absent.get());
            }
            requests.add(new Request.Kill(node.task(), step.work().kind() == Work.Kind.REPLACE));
            return working(step, "the node is stopping");
        }
        boolean corrected = step.work().kind() == Work.Kind.RESTART && state.isUpdatedByPlan() && !node.healthy();
        if (!node.current() && (updates || corrected)) {
            return node.obstacle().isEmpty()
                    ? Optional.of(step.started(node.index(), node.task(), now))
                    : delayed(step, node.obstacle());
        }
        if (!node.healthy()) {
            return working(
                    step,
                    "the new task on " + node.host() + " is " + node.status() + ", not healthy yet"
                            + whyNot(ask(node, IN_SYNC, "")));
        }
        Optional<Reply> reply = ask(node, IN_SYNC, "");
        if (reply.isEmpty()) {
            return working(step, "asking the node whether it is in sync");
        }
        if (reply.get() instanceof Reply.Answer answer) {
            return answer.yes()
                    ? Optional.of(step.ended(State.COMPLETE, "runs on " + node.host(), now))
                    : working(step, answer.reason());
        }
        return working(step, "cannot ask the node whether it is in sync: " + reply.get());
    }

    private Optional<StepRun> operate(StepRun step, Node node) {
        Request request = new Request.Operate(node.index(), step.nodeStep());
        requests.add(request);
        Reply reply = replies.apply(request).orElse(null);
        if (!(reply instanceof Reply.Operation operation)) {
            return reply instanceof Reply.Unreachable lost
                    ? delayed(step, "the node does not answer: " + lost.reason() + remedy(step))
                    : working(step, "starting");
        }
        return switch (operation.status()) {
            case COMPLETE -> Optional.of(step.ended(State.COMPLETE, operation.result(), now));
            case FAILED -> Optional.of(step.ended(State.ERROR, operation.result() + remedy(step), now));
            case WAITING -> delayed(step, operation.result() + remedy(step));
            case RUNNING -> {
                String doing = node.healthy() ? "running" : "running, but the node is not healthy" + remedy(step);
                notes.put(
                        step.id(),
                        new Note(doing, false, operation.done(), operation.total(), operation.unit(), List.of()));
                yield Optional.empty();
            }
        };
    }

    /** The reason if the node says no. */
    private static String whyNot(Optional<Reply> reply) {
        return reply.map(given -> given instanceof Reply.Answer answer && !answer.yes() ? ": " + answer.reason() : "")
                .orElse("");
    }

    /** The reply; empty if there is none yet. A node without a port for questions sets no conditions. */
    private Optional<Reply> ask(Node node, String question, String pending) {
        if (!node.runs() || !node.ports().containsKey(PORT)) {
            return Optional.of(Reply.noCondition());
        }
        StringBuilder query = new StringBuilder("pending=" + pending);
        parameters.entrySet().stream()
                .filter(parameter -> parameter.getValue().matches(SAFE_VALUE))
                .sorted(Map.Entry.comparingByKey())
                .forEach(parameter ->
                        query.append('&').append(parameter.getKey()).append('=').append(parameter.getValue()));
        return reply(node, question, query.toString());
    }

    private Optional<Reply> reply(Node node, String question, String query) {
        Request request = new Request.Ask(node.index(), question, query);
        requests.add(request);
        return replies.apply(request);
    }

    /** Which other nodes are missing or not healthy; empty if there are none. */
    private String unhealthy(Node node) {
        if (state.surplus() > 0) {
            return "waiting until " + state.surplus() + " of " + state.nodes().size()
                    + " instances have left the service";
        }
        String ill = state.nodes().stream()
                .filter(other -> other.index() != node.index() && !other.healthy())
                .map(other -> "instance " + other.index() + " is not healthy (" + other.status() + ")")
                .collect(Collectors.joining(", "));
        return ill.isEmpty() && state.nodes().size() < state.target()
                ? "only " + state.nodes().size() + " of " + state.target() + " instances have a task" + waiting()
                : ill;
    }

    private String stillPending(StepRun step, PhaseRun phase) {
        return phase.steps().stream()
                .filter(other -> other.state() == State.PENDING && other.instance() != step.instance())
                .map(other -> Integer.toString(other.instance()))
                .collect(Collectors.joining(","));
    }

    private String waiting() {
        return state.whyWaiting().isEmpty() ? "" : ": " + state.whyWaiting();
    }

    private Optional<StepRun> working(StepRun step, String reason) {
        notes.put(step.id(), Note.working(reason));
        return Optional.empty();
    }

    private Optional<StepRun> delayed(StepRun step, String reason) {
        notes.put(step.id(), Note.delayed(reason, state.blockers()));
        return Optional.empty();
    }
}
