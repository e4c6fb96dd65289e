package io.slipway.marathonapi;

import org.jspecify.annotations.Nullable;

/**
 * A placement constraint.
 *
 * @param field {@code hostname} or {@code @hostname}, {@code @region}, {@code @zone}, otherwise an attribute of the
 *     agent
 * @param operator how the values are compared
 * @param value operand of the operator; null for none
 */
public record Constraint(
        String field, Operator operator, @Nullable String value) {
    /** Whether it depends on the node only, and not on the app's other instances. */
    public boolean looksAtNodeAlone() {
        return switch (operator) {
            case LIKE, UNLIKE, IS -> true;
            case CLUSTER -> value != null && !value.isEmpty();
            case UNIQUE, GROUP_BY, MAX_PER -> false;
        };
    }

    /** The operators of Marathon. */
    public enum Operator {
        UNIQUE,
        CLUSTER,
        GROUP_BY,
        LIKE,
        UNLIKE,
        MAX_PER,
        IS
    }
}
