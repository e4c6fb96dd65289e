package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.resources.Attributes;
import io.slipway.resources.PortRange;
import io.slipway.resources.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates Marathon's constraints. A node without the attribute satisfies only UNLIKE.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/constraints.html">Marathon: constraints</a>
 */
public final class Constraints {
    /** Like {@code hostname UNIQUE}, but it never keeps an instance from returning to its data. Not part of the API. */
    public static final Constraint OWN_HOST = new Constraint("hostname", Constraint.Operator.UNIQUE, "for new data");

    /** One instance on each agent, also where agents share a host name: the constraint of an app on every node. */
    public static final Constraint OWN_AGENT = new Constraint("@agent", Constraint.Operator.UNIQUE, null);

    /** The field whose value is {@link Node#zone}. Not part of the API. */
    static final String ANY_ZONE = "@zone or none";

    private Constraints() {}

    /**
     * Why {@code node} violates {@code constraint}; empty if it does not.
     *
     * @param placed the nodes of the app's other instances
     * @param instances the app's target number of instances
     */
    static Optional<String> broken(Constraint constraint, Node node, List<Node> placed, int instances) {
        return broken(
                constraint,
                value(constraint.field(), node).orElse(null),
                new ValueCounts(constraint.field(), placed),
                instances);
    }

    /**
     * Why a node violates {@code constraint}; empty if it does not.
     *
     * @param here the node's value for the constraint's field; null if it has no such attribute
     * @param others the values of the app's other instances
     * @param instances the app's target number of instances
     */
    static Optional<String> broken(Constraint constraint, @Nullable String here, ValueCounts others, int instances) {
        if (here == null) {
            return constraint.operator() == Constraint.Operator.UNLIKE
                    ? Optional.empty()
                    : Optional.of("it has no attribute " + constraint.field());
        }
        int count = others.count(here);
        String operand = operand(constraint);
        return switch (constraint.operator()) {
            case UNIQUE -> unless(count == 0, () -> "it already has an instance");
            case CLUSTER -> cluster(operand, here, others);
            case GROUP_BY -> groupBy(here, others, number(operand), instances);
            case LIKE -> unless(matches(operand, here), () -> "'" + here + "' does not match " + operand);
            case UNLIKE -> unless(!matches(operand, here), () -> "'" + here + "' matches " + operand);
            case MAX_PER -> unless(count < number(operand), () -> count + " instances are already there");
            case IS -> unless(equal(operand, here), () -> "'" + here + "' is not '" + operand + "'");
        };
    }

    /** Whether {@code constraint} depends on the node only, and not on the app's other instances. */
    static boolean looksAtNodeAlone(Constraint constraint) {
        return constraint.looksAtNodeAlone();
    }

    /**
     * What {@code constraint} depends on, besides the value and the number of instances there. While this stays equal,
     * another instance only affects nodes with its own value.
     */
    static Object commonGround(Constraint constraint, ValueCounts others, int instances) {
        int groups = number(operand(constraint));
        return switch (constraint.operator()) {
            case CLUSTER -> others.first();
            case GROUP_BY ->
                groups <= 0
                        ? others.least()
                        : List.of(others.values() >= groups, mayTakeMore(others, groups, instances));
            case UNIQUE, MAX_PER, LIKE, UNLIKE, IS -> "";
        };
    }

    private static String operand(Constraint constraint) {
        String value = constraint.value();
        return value == null ? "" : value;
    }

    /**
     * Whether {@code node} violates a constraint that depends on the node only, for example after a change of the app.
     */
    public static boolean breaksAlone(List<Constraint> constraints, Node node) {
        return constraints.stream()
                .filter(Constraints::looksAtNodeAlone)
                .anyMatch(constraint -> broken(constraint, node, List.of(), 1).isPresent());
    }

    /** The value of {@code field} at {@code node} as text; empty if it has no such attribute. */
    static Optional<String> value(String field, Node node) {
        return switch (field) {
            case "hostname", "@hostname" -> Optional.of(node.hostname());
            case "@agent", DataAccess.FIELD -> Optional.of(node.agentId().value());
            case ANY_ZONE -> Optional.of(node.zone());
            case "@region" -> attribute("region", node.attributes());
            case "@zone" -> attribute("zone", node.attributes());
            default -> attribute(field, node.attributes());
        };
    }

    private static Optional<String> attribute(String name, Attributes attributes) {
        return Optional.ofNullable(attributes.values().get(name)).map(Constraints::text);
    }

    private static String text(Value value) {
        if (value instanceof Value.Ranges ranges) {
            List<String> parts = new ArrayList<>();
            for (PortRange range : ranges.ranges()) {
                parts.add(range.begin() + "-" + range.end());
            }
            return "[" + String.join(",", parts) + "]";
        }
        return value instanceof Value.Items items ? "{" + String.join(",", items.items()) + "}" : value.toString();
    }

    private static Optional<String> cluster(String operand, String here, ValueCounts others) {
        String wanted = operand.isEmpty() ? others.first().orElse(here) : operand;
        return unless(
                wanted.equals(here), () -> "'" + here + "' is not '" + wanted + "', the value of the other instances");
    }

    /** Distributes the instances over {@code groups} values; the first ones get the remainder. */
    private static Optional<String> groupBy(String here, ValueCounts others, int groups, int instances) {
        int count = others.count(here);
        if (groups <= 0) {
            int least = others.least();
            return unless(
                    count == 0 || count == least,
                    () -> "'" + here + "' has " + count + " instances, and another value only " + least);
        }
        if (count == 0 && others.values() >= groups) {
            return Optional.of("there are instances on " + others.values() + " other values already");
        }
        int share = instances / groups;
        int quota = mayTakeMore(others, groups, instances) ? share + 1 : share;
        return unless(count < quota, () -> "'" + here + "' already has its share of " + count + " instances");
    }

    private static boolean mayTakeMore(ValueCounts others, int groups, int instances) {
        return others.valuesAbove(instances / groups) < instances % groups;
    }

    private static boolean matches(String regex, String text) {
        try {
            return Pattern.compile(regex).matcher(text).matches();
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private static boolean equal(String wanted, String here) {
        if (wanted.equals(here)) {
            return true;
        }
        try {
            return Value.Scalar.of(new BigDecimal(wanted).doubleValue())
                    .equals(Value.Scalar.of(new BigDecimal(here).doubleValue()));
        } catch (ArithmeticException | NumberFormatException e) {
            return false;
        }
    }

    /** Its operand as a number; 0 if it has none. */
    static int number(Constraint constraint) {
        return number(operand(constraint));
    }

    private static int number(String text) {
        try {
            return text.isEmpty() ? 0 : Integer.parseInt(text.trim());
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static Optional<String> unless(boolean ok, Supplier<String> why) {
        return ok ? Optional.empty() : Optional.of(why.get());
    }
}
