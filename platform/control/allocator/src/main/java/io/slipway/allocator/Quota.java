package io.slipway.allocator;

import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The guarantee and the limit of a role. Both include the roles below it: resources of {@code web/shop} count for
 * {@code web}. Resources reserved for the role count for its guarantee even if they are not used.
 *
 * @param guarantees by the name of a scalar resource; mem and disk in MiB
 * @param limits the same; a resource that is not named has no limit
 * @see <a href="https://mesos.apache.org/documentation/latest/quota/">Mesos: quota</a>
 */
public record Quota(Map<String, Value.Scalar> guarantees, Map<String, Value.Scalar> limits) {
    /** No guarantee and no limit. */
    public static final Quota NONE = new Quota(Map.of(), Map.of());

    /** @throws IllegalArgumentException if an amount is below 0, or a guarantee is above its limit */
    public Quota {
        guarantees = sorted("guarantees", guarantees);
        limits = sorted("limits", limits);
        for (Map.Entry<String, Value.Scalar> guarantee : guarantees.entrySet()) {
            Value.Scalar limit = limits.get(guarantee.getKey());
            if (limit != null && limit.milli() < guarantee.getValue().milli()) {
                throw new IllegalArgumentException("guarantees." + guarantee.getKey() + ": " + guarantee.getValue()
                        + " is above the limit, " + limit);
            }
        }
    }

    /** Whether there is neither a guarantee nor a limit. */
    public boolean isNone() {
        return guarantees.isEmpty() && limits.isEmpty();
    }

    /** The limit for a resource; null for none. Without a limit of its own, a revocable one has that of its kind. */
    public Value.@Nullable Scalar limit(String name) {
        Value.Scalar own = limits.get(name);
        return own == null && Revocable.is(name) ? limits.get(Revocable.plainName(name)) : own;
    }

    /** The role whose quota applies to {@code role}: the first part of its path. */
    public static String owner(String role) {
        int slash = role.indexOf('/');
        return slash < 0 ? role : role.substring(0, slash);
    }

    private static SortedMap<String, Value.Scalar> sorted(String what, Map<String, Value.Scalar> amounts) {
        amounts.forEach((name, amount) -> {
            if (name.isEmpty() || amount.milli() < 0) {
                throw new IllegalArgumentException(
                        what + "." + name + ": " + amount + "; expected the name of a resource and 0 or more");
            }
        });
        return Collections.unmodifiableSortedMap(new TreeMap<>(amounts));
    }
}
