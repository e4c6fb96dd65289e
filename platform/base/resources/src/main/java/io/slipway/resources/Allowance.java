package io.slipway.resources;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * How much more quotas allow a role, in thousandths by the name of the resource. Other resources have no bound, and
 * neither have claims, which count for their quota already.
 *
 * @param limit what the role's own limit leaves, reserved or not
 * @param open what the guarantees of other roles leave of the unreserved resources
 */
public record Allowance(Map<String, Long> limit, Map<String, Long> open) {
    /** That of a role which no quota restricts. */
    public static final Allowance ANY = new Allowance(Map.of(), Map.of());

    /** Copies the maps. */
    public Allowance {
        limit = Map.copyOf(limit);
        open = Map.copyOf(open);
    }

    public boolean isAny() {
        return limit.isEmpty() && open.isEmpty();
    }

    /** What is left after these resources were used; with {@code sign} -1, after they were given back. */
    public Allowance charged(Resources used, int sign) {
        if (isAny()) {
            return this;
        }
        Map<String, Long> inLimit = new HashMap<>(limit);
        Map<String, Long> inOpen = new HashMap<>(open);
        for (Resource one : used) {
            if (one.traits().claim() == null) {
                inLimit.computeIfPresent(one.name(), (name, left) -> left - sign * one.milli());
            }
            if (one.isOpen()) {
                inOpen.computeIfPresent(one.name(), (name, left) -> left - sign * one.milli());
            }
        }
        return new Allowance(inLimit, inOpen);
    }

    /** The part of {@code free} that is allowed. */
    public Resources cut(Resources free) {
        return isAny() ? free : cut(free, bounds(limit), bounds(open));
    }

    /** The part of {@code free} within both bounds. Reserved resources are used first. */
    public static Resources cut(Resources free, ToLongFunction<String> limit, ToLongFunction<String> open) {
        List<Resource> some = new ArrayList<>();
        boolean whole = true;
        for (Resource one : free) {
            whole &= one.isOpen() || addPart(one, limit.applyAsLong(one.name()), Long.MAX_VALUE, some);
        }
        for (Resource one : free) {
            whole &= !one.isOpen() || addPart(one, limit.applyAsLong(one.name()), open.applyAsLong(one.name()), some);
        }
        return whole ? free : Resources.of(some);
    }

    /** Adds to {@code some} as much of a resource as is allowed in addition. Returns whether that is all of it. */
    private static boolean addPart(Resource resource, long limit, long open, List<Resource> some) {
        long inLimit = limit;
        long inOpen = open;
        for (Resource before : some) {
            if (before.name().equals(resource.name()) && before.traits().claim() == null) {
                inLimit -= before.milli();
                inOpen -= before.isOpen() ? before.milli() : 0;
            }
        }
        long room = Math.max(0, Math.min(inLimit, inOpen));
        if (resource.traits().claim() != null || resource.milli() <= room) {
            some.add(resource);
            return true;
        }
        if (!resource.traits().isIndivisible()) {
            some.add(resource.with(
                    new Value.Scalar(resource.name().equals(Resources.GPUS) ? room - room % 1000 : room)));
        }
        return false;
    }

    private static ToLongFunction<String> bounds(Map<String, Long> amounts) {
        return name -> amounts.getOrDefault(name, Long.MAX_VALUE);
    }
}
