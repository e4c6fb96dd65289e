package io.slipway.allocator;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Roles;
import io.slipway.resources.Traits;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** An agent with its total, allocated and free resources. */
final class AgentEntry {
    final String id;
    final Map<Holder, Resources> held = new HashMap<>();
    /** When holders last started a task here. */
    private final Map<Holder, Long> startedNanos = new HashMap<>();

    boolean active;
    /** The free resources that {@link Quotas} has counted for this agent. */
    Resources counted = Resources.EMPTY;

    private Resources total;
    private Resources free;
    private boolean overcommitted;

    /** The revocable resources: all, and those that are allocated. They are no part of the total and the free ones. */
    private Resources lendable = Resources.EMPTY;

    private Resources lent = Resources.EMPTY;
    private Resources unlent = Resources.EMPTY;

    AgentEntry(String id, Resources total) {
        this.id = id;
        this.total = total;
        this.free = total;
    }

    Resources total() {
        return total;
    }

    Resources free() {
        return free;
    }

    /** The free resources that are unreserved or reserved for the role. */
    Resources freeFor(String role) {
        return visible(free, role);
    }

    /** Those of {@code resources} that are unreserved, or reserved for the role or one above it. */
    static Resources visible(Resources resources, String role) {
        for (Resource resource : resources) {
            if (!isFor(resource, role)) {
                return resources.filter(any -> isFor(any, role));
            }
        }
        return resources;
    }

    private static boolean isFor(Resource resource, String role) {
        Traits.Claim claim = resource.traits().claim();
        if (claim != null) {
            return claim.role().equals(role);
        }
        return resource.role().equals(Resources.UNRESERVED) || Roles.isWithin(role, resource.role());
    }

    /** Those of {@code resources} that no other framework has claimed. */
    static Resources unlessClaimed(Resources resources, String framework) {
        for (Resource resource : resources.entries()) {
            if (isOfOther(resource, framework)) {
                return resources.filter(any -> !isOfOther(any, framework));
            }
        }
        return resources;
    }

    private static boolean isOfOther(Resource resource, String framework) {
        Traits.Claim claim = resource.traits().claim();
        return claim != null && !claim.framework().equals(framework);
    }

    boolean hasGpus() {
        return total.milli(Resources.GPUS) > 0;
    }

    /** The holder started a task here. Forgets those that did so before {@code sinceNanos}. */
    void started(Holder holder, long nowNanos, long sinceNanos) {
        startedNanos.values().removeIf(then -> then < sinceNanos);
        startedNanos.put(holder, nowNanos);
    }

    /**
     * How much may become free soon, as CPUs times memory: what is free, and what these holders have if they started a
     * task since {@code sinceNanos}. Those that did not probably run services, which stay.
     */
    double expectedRoom(Predicate<Holder> some, long sinceNanos) {
        double cpus = free.milli(Resources.CPUS);
        double mem = free.milli(Resources.MEM);
        for (Map.Entry<Holder, Resources> one : held.entrySet()) {
            if (startedNanos.getOrDefault(one.getKey(), Long.MIN_VALUE) >= sinceNanos && some.test(one.getKey())) {
                cpus += one.getValue().milli(Resources.CPUS);
                mem += one.getValue().milli(Resources.MEM);
            }
        }
        return cpus * mem;
    }

    /** Whether less than half of its CPUs or of its memory is free. */
    boolean isMostlyUsed() {
        return isMostlyUsed(Resources.CPUS) || isMostlyUsed(Resources.MEM);
    }

    private boolean isMostlyUsed(String name) {
        return 2 * free.milli(name) < total.milli(name);
    }

    /** Changes the total. If more than that is allocated, nothing is free. */
    void resize(Resources newTotal) {
        total = newTotal;
        recount();
    }

    Resources lendable() {
        return lendable;
    }

    /** The revocable resources that are not allocated. */
    Resources unlent() {
        return unlent;
    }

    /** Whether more revocable resources are allocated than it lends now. */
    boolean isOverdrawn() {
        return !lendable.contains(lent);
    }

    void lend(Resources all) {
        lendable = all;
        unlent = all.without(lent);
    }

    /** Counts the revocable ones among these resources, and returns the others. */
    private Resources countLent(Resources all, BinaryOperator<Resources> change) {
        if (!Revocable.isIn(all)) {
            return all;
        }
        lent = change.apply(lent, Revocable.lent(all));
        unlent = lendable.without(lent);
        return Revocable.ordinary(all);
    }

    void take(Holder holder, Resources all) {
        held.merge(holder, all, Resources::plus);
        Resources resources = countLent(all, Resources::plus);
        if (!overcommitted && free.contains(resources)) {
            free = resources.equals(free) ? Resources.EMPTY : free.minus(resources);
        } else {
            recount();
        }
    }

    /** @throws IllegalArgumentException if less than {@code resources} is allocated to the holder */
    void release(Holder holder, Resources resources) {
        Resources before = held.getOrDefault(holder, Resources.EMPTY);
        Resources rest = before.equals(resources) ? Resources.EMPTY : before.minus(resources);
        if (rest.isEmpty()) {
            held.remove(holder);
        } else {
            held.put(holder, rest);
        }
        Resources ordinary = countLent(resources, Resources::minus);
        if (overcommitted) {
            recount();
        } else {
            free = free.plus(ordinary);
        }
    }

    /** Calculates the free resources from the total and all allocations. */
    private void recount() {
        Resources rest = total;
        overcommitted = false;
        for (Resources taken : held.values()) {
            overcommitted |= !rest.contains(Revocable.ordinary(taken));
            rest = rest.without(taken);
        }
        free = rest;
    }
}
