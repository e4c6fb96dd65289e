package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Preference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one more instance costs under a preference, by the value of its node. A preference about the node alone costs
 * its weight where it is broken. UNIQUE, GROUP_BY and MAX_PER cost it for each instance too many, so instances still
 * spread evenly once every value has some. While two of these are equal, a new instance changes only the cost of its
 * own value.
 *
 * @param worst more instances than any value has
 * @param closed whether GROUP_BY has as many values as it asks for
 * @param first the value that CLUSTER without an operand stays with; null for any
 */
record PreferenceCost(
        Preference preference,
        int worst,
        boolean closed,
        @Nullable String first) {
    static PreferenceCost of(Preference preference, ValueCounts others) {
        Constraint constraint = preference.constraint();
        if (Constraints.looksAtNodeAlone(constraint)) {
            return new PreferenceCost(preference, 1, false, null);
        }
        int groups = constraint.operator() == Constraint.Operator.GROUP_BY ? Constraints.number(constraint) : 0;
        return new PreferenceCost(
                preference,
                others.most() + 1,
                groups > 0 && others.values() >= groups,
                others.first().orElse(null));
    }

    /**
     * @param value null for a node without the attribute
     * @param there how many other instances have that value
     */
    long at(@Nullable String value, int there) {
        return (long) preference.weight() * breaches(value, there);
    }

    private int breaches(@Nullable String value, int there) {
        Constraint constraint = preference.constraint();
        if (Constraints.looksAtNodeAlone(constraint)) {
            ValueCounts nobody = new ValueCounts(constraint.field(), List.of());
            return Constraints.broken(constraint, value, nobody, 1).isPresent() ? 1 : 0;
        }
        if (constraint.operator() == Constraint.Operator.CLUSTER) {
            return value != null && (first == null || first.equals(value)) ? 0 : 1;
        }
        if (value == null || (closed && there == 0)) {
            return worst;
        }
        return constraint.operator() == Constraint.Operator.MAX_PER
                ? Math.max(0, there + 1 - Math.max(1, Constraints.number(constraint)))
                : there;
    }
}
