package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Preference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The number of an app's instances for each value of its GROUP_BY, MAX_PER and UNIQUE constraints, and of its
 * preferences. Counted once, because it is needed for each instance of an app, and there may be 100,000.
 */
public final class ConstraintCounts {
    /** One sibling under a constraint outweighs all preferences. */
    private static final long SIBLING = 1L << 32;

    /** By field and value. */
    private final Map<String, Map<String, Integer>> counts = new LinkedHashMap<>();

    private final Set<String> constrained = new HashSet<>();
    private final List<PreferenceCost> costs = new ArrayList<>();

    /** @param placed the nodes of the instances */
    public ConstraintCounts(List<Constraint> constraints, List<Preference> preferences, List<Node> placed) {
        for (Constraint constraint : constraints) {
            if (constraint.operator() == Constraint.Operator.GROUP_BY
                    || constraint.operator() == Constraint.Operator.MAX_PER
                    || constraint.operator() == Constraint.Operator.UNIQUE) {
                counts.put(constraint.field(), new HashMap<>());
                constrained.add(constraint.field());
            }
        }
        for (Preference preference : preferences) {
            String field = preference.constraint().field();
            counts.put(field, new HashMap<>());
            PreferenceCost next = PreferenceCost.of(preference, new ValueCounts(field, placed));
            costs.add(new PreferenceCost(preference, next.worst(), false, next.first()));
        }
        placed.forEach(node -> change(node, 1));
    }

    /**
     * How badly an instance at {@code node} is placed: by the instances with the same values, then by preferences. It
     * never grows when instances are removed.
     */
    public long badness(Node node) {
        long badness = 0;
        for (String field : constrained) {
            badness += SIBLING * count(field, node);
        }
        for (PreferenceCost cost : costs) {
            String field = cost.preference().constraint().field();
            badness += cost.at(Constraints.value(field, node).orElse(null), count(field, node) - 1);
        }
        return badness;
    }

    private int count(String field, Node node) {
        return Constraints.value(field, node)
                .map(counts.getOrDefault(field, Map.of())::get)
                .orElse(0);
    }

    /** The values of a node; nodes with equal values have the same {@link #badness}. */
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
