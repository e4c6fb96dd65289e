package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The number of an app's instances for each value of its GROUP_BY, MAX_PER and UNIQUE constraints. Counted once,
 * because it is needed for each instance of an app, and there may be 100,000.
 */
public final class ConstraintCounts {
    /** By field and value. */
    private final Map<String, Map<String, Integer>> counts = new LinkedHashMap<>();

    /** @param placed the nodes of the instances */
    public ConstraintCounts(List<Constraint> constraints, List<Node> placed) {
        for (Constraint constraint : constraints) {
            if (constraint.operator() == Constraint.Operator.GROUP_BY
                    || constraint.operator() == Constraint.Operator.MAX_PER
                    || constraint.operator() == Constraint.Operator.UNIQUE) {
                counts.put(constraint.field(), new HashMap<>());
            }
        }
        placed.forEach(node -> change(node, 1));
    }

    /** The number of instances with the same values as {@code node}; less is better. */
    public int siblings(Node node) {
        int siblings = 0;
        for (Map.Entry<String, Map<String, Integer>> group : counts.entrySet()) {
            siblings += Constraints.value(group.getKey(), node)
                    .map(value -> group.getValue().getOrDefault(value, 0))
                    .orElse(0);
        }
        return siblings;
    }

    /** The values of a node; nodes with equal values have the same number of siblings. */
    public List<String> groups(Node node) {
        return counts.keySet().stream()
                .map(field ->
                        Constraints.value(field, node).map(value -> "=" + value).orElse(""))
                .toList();
    }

    /** Removes one instance at a node. */
    public void remove(Node node) {
        change(node, -1);
    }

    private void change(Node node, int more) {
        counts.forEach((field, values) ->
                Constraints.value(field, node).ifPresent(value -> values.merge(value, more, Integer::sum)));
    }
}
