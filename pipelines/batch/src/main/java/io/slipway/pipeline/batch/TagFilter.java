package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Tags;
import java.io.Serializable;
import java.util.Set;
import java.util.function.Predicate;

/** A condition on tags. As in SQL, a missing tag passes neither a comparison nor its negation. Pure. */
sealed interface TagFilter extends Serializable {
    /** Whether a point can pass, of whose tags only those with a {@code known} name are in {@code tags}. */
    boolean mayPass(Tags tags, Predicate<String> known);

    default TagFilter and(TagFilter other) {
        return this instanceof Any ? other : other instanceof Any ? this : new Both(this, other);
    }

    default TagFilter or(TagFilter other) {
        return this instanceof Any || other instanceof Any ? new Any() : new Either(this, other);
    }

    /** Named as Spark's predicates. */
    enum Operator {
        IS_NULL,
        IN,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS
    }

    /** No condition. */
    record Any() implements TagFilter {
        @Override
        public boolean mayPass(Tags tags, Predicate<String> known) {
            return true;
        }

        @Override
        public String toString() {
            return "any tags";
        }
    }

    /** A condition on one tag. */
    record Comparison(String tag, boolean negated, Operator operator, Set<String> texts) implements TagFilter {
        @Override
        public boolean mayPass(Tags tags, Predicate<String> known) {
            if (!known.test(tag)) {
                return true;
            }
            String value = tags.get(tag);
            return value == null ? operator == Operator.IS_NULL && !negated : holds(value) != negated;
        }

        private boolean holds(String value) {
            return switch (operator) {
                case IS_NULL -> false;
                case IN -> texts.contains(value);
                case STARTS_WITH -> texts.stream().anyMatch(value::startsWith);
                case ENDS_WITH -> texts.stream().anyMatch(value::endsWith);
                case CONTAINS -> texts.stream().anyMatch(value::contains);
            };
        }

        @Override
        public String toString() {
            return (negated ? "NOT " : "") + tag + " " + operator + (texts.isEmpty() ? "" : " " + texts);
        }
    }

    /** A conjunction. */
    record Both(TagFilter left, TagFilter right) implements TagFilter {
        @Override
        public boolean mayPass(Tags tags, Predicate<String> known) {
            return left.mayPass(tags, known) && right.mayPass(tags, known);
        }

        @Override
        public String toString() {
            return left + " AND " + right;
        }
    }

    /** A disjunction. */
    record Either(TagFilter left, TagFilter right) implements TagFilter {
        @Override
        public boolean mayPass(Tags tags, Predicate<String> known) {
            return left.mayPass(tags, known) || right.mayPass(tags, known);
        }

        @Override
        public String toString() {
            return "(" + left + " OR " + right + ")";
        }
    }
}
