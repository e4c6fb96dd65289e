package io.slipway.services.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides whether the data of a node has copies on others, by asking one of these. No answer is no copy. Pure. */
public record Copies(ServiceState state, int instance) {
    /** The question to the other node. */
    public static final String QUESTION = "may-replace";

    /** Whether a replacement needs copies. An app without plans promises none, so its user expects none. */
    public boolean areRequired(Map<String, String> parameters) {
        return state.isUpdatedByPlan() && !"true".equals(parameters.get(Planner.DELETE_DATA));
    }

    /** The node to ask; empty if there is none. */
    public Optional<ServiceState.Node> witness() {
        return state.nodes().stream()
                .filter(node -> state.declaresPlans() && node.index() != instance && node.healthy())
                .findFirst();
    }

    /** The values of the question. A healthy node is also asked whether it may stop, and hands over when it does. */
    public String query() {
        return "node=" + instance + "&healthy="
                + state.node(instance).filter(ServiceState.Node::healthy).isPresent();
    }

    /** Stands for the reply if there is no {@link #witness}. */
    public Reply unasked() {
        if (!state.declaresPlans()) {
            return new Reply.Answer(false, "Slipway knows of no other copy");
        }
        boolean alone = state.indexes().equals(List.of(instance));
        return new Reply.Answer(
                false, alone ? "it is the only node" : "no other node is healthy and can confirm a copy");
    }

    /** Why the node may have the only copy; empty if there are others. */
    public static Optional<String> doubt(Reply reply) {
        return reply instanceof Reply.Answer answer
                ? Optional.of(answer.reason()).filter(_ -> !answer.yes())
                : Optional.of("cannot ask another node whether its data has copies: " + reply);
    }
}
