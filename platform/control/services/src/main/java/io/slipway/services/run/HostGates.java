package io.slipway.services.run;

import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Whether a service can do without a host for a while, and whether it has recovered afterwards: the questions that a
 * plan asks around the restart of a node. Each answer is the list of obstacles. Thread-safe.
 */
public final class HostGates {
    private final NodeCalls nodes;

    HostGates(NodeCalls nodes) {
        this.nodes = nodes;
    }

    /**
     * Why the nodes on a host must not stop now.
     *
     * @param plans the active plans of the service
     * @param allowUnavailable whether data may be unavailable that has no replica on another host
     */
    public CompletableFuture<List<String>> mayStop(
            ServiceState state, List<PlanView> plans, String host, boolean allowUnavailable) {
        List<ServiceState.Node> here = on(state, host);
        if (here.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<String> obstacles = new ArrayList<>();
        if (!state.deployment().isEmpty()) {
            obstacles.add("deployment " + state.deployment() + " is changing the app");
        }
        plans.stream()
                .map(PlanView::run)
                .filter(run -> run.isExclusive() && !run.hasFailed())
                .forEach(run -> obstacles.add("the plan '" + run.plan() + "' is running"));
        if (here.stream().anyMatch(ServiceState.Node::healthy)) {
            state.indexes().stream()
                    .filter(index -> state.node(index)
                            .filter(node -> node.healthy() || here.contains(node))
                            .isEmpty())
                    .forEach(index -> obstacles.add(name(state, index) + " is not healthy"));
        }
        if (here.stream().filter(HostGates::answers).count() > 1 && !allowUnavailable) {
            // Each of them would agree, because it counts on the others.
            obstacles.add(here.size() + " of its nodes share the host and would stop together."
                    + " Move one, or ask with allow_unavailable=true");
        }
        return obstacles.isEmpty()
                ? ask(
                        state,
                        here,
                        PlanMachine.MAY_STOP,
                        "pending=&" + Planner.ALLOW_UNAVAILABLE + "=" + allowUnavailable)
                : CompletableFuture.completedFuture(obstacles);
    }

    /** Why the nodes on a host have not caught up. */
    public CompletableFuture<List<String>> inSync(ServiceState state, String host) {
        List<ServiceState.Node> here = on(state, host);
        List<String> unhealthy = here.stream()
                .filter(node -> !node.healthy() && !node.paused())
                .map(node -> name(state, node.index()) + " is " + node.status() + ", not healthy")
                .toList();
        return unhealthy.isEmpty()
                ? ask(state, here, PlanMachine.IN_SYNC, "pending=")
                : CompletableFuture.completedFuture(unhealthy);
    }

    private CompletableFuture<List<String>> ask(
            ServiceState state, List<ServiceState.Node> here, String question, String query) {
        List<CompletableFuture<Optional<String>>> answers = here.stream()
                .filter(HostGates::answers)
                .map(node -> nodes.ask(state, node, question, query)
                        .thenApply(reply -> obstacle(reply, node).map(why -> name(state, node.index()) + ": " + why)))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .toList());
    }

    private static Optional<String> obstacle(Reply reply, ServiceState.Node node) {
        if (reply instanceof Reply.Answer answer) {
            return answer.yes() ? Optional.empty() : Optional.of(answer.reason());
        }
        return reply instanceof Reply.Unreachable lost && node.healthy()
                ? Optional.of("it does not answer, " + lost.reason())
                : Optional.empty();
    }

    private static boolean answers(ServiceState.Node node) {
        return node.runs() && node.ports().containsKey(PlanMachine.PORT);
    }

    private static List<ServiceState.Node> on(ServiceState state, String host) {
        return state.nodes().stream().filter(node -> node.host().equals(host)).toList();
    }

    private static String name(ServiceState state, int index) {
        return ServiceSpec.forUpdate(state.app(), state.labels()).nodeName(index);
    }
}
