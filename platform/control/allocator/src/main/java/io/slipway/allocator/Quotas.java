package io.slipway.allocator;

import io.slipway.resources.Allowance;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calculates how much more a role can be offered: the rest of its limit, and of the unreserved free resources what the
 * unmet guarantees of other roles leave. Resources reserved for a role count for its guarantee even if they are not
 * used, but for its limit only if they are. Claims always count for both.
 *
 * <p>Sums are updated with every change, in thousandths by the name of the resource. Costs almost nothing while no role
 * has a quota.
 */
final class Quotas {
    private final AllocatorConfig config;
    private final Map<String, Entry> byRole = new HashMap<>();
    /** Unreserved resources that are free on active agents. Only counted while there are guarantees. */
    private final Map<String, Long> free = new HashMap<>();
    /** What is missing for all guarantees. Has a key for each resource that is guaranteed to any role. */
    private final Map<String, Long> kept = new HashMap<>();

    private final Map<String, Resources> expected = new HashMap<>();
    /** The resources of expected agents, by the role they are reserved for. */
    private final Map<String, Map<String, Long>> expectedSum = new HashMap<>();

    private final Set<String> restricted = new HashSet<>();
    private boolean eased;

    /**
     * A role's quota.
     *
     * @param used what counts for its limit: everything it has, reserved or not
     * @param covered what counts for its guarantee: all that is reserved for it, and the unreserved resources it has
     */
    private record Entry(String role, Quota quota, Map<String, Long> used, Map<String, Long> covered) {
        long unmet(String name) {
            Value.Scalar guarantee = quota.guarantees().get(name);
            return guarantee == null ? 0 : Math.max(0, guarantee.milli() - covered.getOrDefault(name, 0L));
        }

        /** The resources with a limit; revocable ones only if it is their own, or the role has been offered some. */
        Set<String> limited() {
            Set<String> names = new HashSet<>(quota.limits().keySet());
            used.keySet().stream().filter(name -> quota.limit(name) != null).forEach(names::add);
            return names;
        }

        long left(String name) {
            Value.Scalar limit = quota.limit(name);
            return limit == null ? Long.MAX_VALUE : limit.milli() - used.getOrDefault(name, 0L);
        }
    }

    Quotas(AllocatorConfig config) {
        this.config = config;
    }

    boolean isNone() {
        return byRole.isEmpty();
    }

    /** Replaces all quotas. */
    void set(Map<String, Quota> quotas, Collection<AgentEntry> agents) {
        byRole.clear();
        free.clear();
        kept.clear();
        quotas.forEach((role, quota) -> {
            byRole.put(role, new Entry(role, quota, new HashMap<>(), new HashMap<>()));
            quota.guarantees().forEach((name, amount) -> kept.merge(name, amount.milli(), Long::sum));
        });
        for (AgentEntry agent : agents) {
            agent.counted = Resources.EMPTY;
            reserve(agent.total(), 1);
            agent.held.forEach((holder, resources) -> charge(holder, resources, 1));
            recount(agent);
        }
        ease();
    }

    /** Resources may have become free, so restricted roles may get more now. */
    void ease() {
        eased = !restricted.isEmpty();
    }

    /** Counts resources that a holder was allocated, or with {@code sign} -1 released. */
    void charge(Holder holder, Resources resources, int sign) {
        Entry entry = byRole.isEmpty() ? null : byRole.get(Quota.owner(holder.role()));
        if (entry != null) {
            for (Resource resource : resources) {
                if (resource.value() instanceof Value.Scalar scalar && !isClaimed(resource)) {
                    entry.used.merge(resource.name(), sign * scalar.milli(), Long::sum);
                }
                if (isUnreserved(resource)) {
                    cover(entry, resource, sign);
                }
            }
        }
    }

    /** Counts what an agent reserves for roles; with {@code sign} -1 subtracts it. */
    void reserve(Resources total, int sign) {
        for (Resource resource : byRole.isEmpty() ? Resources.EMPTY : total) {
            Traits.Claim claim = resource.traits().claim();
            Entry entry = isUnreserved(resource)
                    ? null
                    : byRole.get(Quota.owner(claim == null ? resource.role() : claim.role()));
            if (entry != null) {
                cover(entry, resource, sign);
            }
            if (entry != null && claim != null && resource.milli() > 0) {
                entry.used.merge(resource.name(), sign * resource.milli(), Long::sum);
            }
        }
    }

    private void cover(Entry entry, Resource resource, int sign) {
        if (resource.value() instanceof Value.Scalar scalar) {
            String name = resource.name();
            long before = entry.unmet(name);
            entry.covered.merge(name, sign * scalar.milli(), Long::sum);
            long more = entry.unmet(name) - before;
            if (more != 0) {
                kept.merge(name, more, Long::sum);
            }
        }
    }

    /** Updates the free resources of an agent. */
    void recount(AgentEntry agent) {
        if (kept.isEmpty()) {
            return;
        }
        Resources now = agent.active ? agent.free().filter(Resource::isOpen) : Resources.EMPTY;
        add(free, agent.counted, -1);
        add(free, now, 1);
        agent.counted = now;
    }

    /** An agent whose tasks are not known yet. Until it registers, they may use everything that it has. */
    void expect(String agent, Resources total) {
        stopExpecting(agent);
        expected.put(agent, total);
        addExpected(total, 1);
    }

    /** The agent has registered, or is not waited for any more. */
    void stopExpecting(String agent) {
        Resources total = expected.remove(agent);
        if (total != null) {
            addExpected(total, -1);
        }
    }

    private void addExpected(Resources total, int sign) {
        for (String role : total.roles()) {
            add(expectedSum.computeIfAbsent(Quota.owner(role), unused -> new HashMap<>()), total.ofRole(role), sign);
        }
    }

    /**
     * The part of an agent's {@code free} resources that the role can be offered. Only its claims if the CPUs or the
     * memory left to it are too small for any task.
     */
    Resources cut(String role, Resources free) {
        Entry own = byRole.get(Quota.owner(role));
        if (own == null && kept.isEmpty()) {
            return free;
        }
        // A task that returns to its claim can use any amount in addition.
        boolean returning = free.filter(Quotas::isClaimed).milli(Resources.MEM) > 0;
        if (!returning && isTooLittle(limit(own, Resources.CPUS), limit(own, Resources.MEM))) {
            restricted.add(role);
            return free.filter(Quotas::isClaimed);
        }
        boolean closed = !returning && isTooLittle(open(own, Resources.CPUS), open(own, Resources.MEM));
        return within(own, role, free, closed ? free.filter(one -> !one.isOpen()) : free);
    }

    /** Cuts the {@code usable} part of what is free, and remembers the role if it gets less than all. */
    private Resources within(@Nullable Entry own, String role, Resources free, Resources usable) {
        Resources some = Allowance.cut(usable, name -> limit(own, name), name -> open(own, name));
        if (!some.equals(free)) {
            restricted.add(role);
        }
        return some;
    }

    /** What a role can get in addition, offers counted as used. It has no bounds unless quotas have cut an offer. */
    Allowance left(String role) {
        if (!restricted.contains(role)) {
            return Allowance.ANY;
        }
        Entry own = byRole.get(Quota.owner(role));
        Map<String, Long> limits = new HashMap<>();
        if (own != null) {
            Stream.concat(own.quota.limits().keySet().stream(), Stream.of(Revocable.CPUS, Revocable.MEM))
                    .filter(name -> own.quota.limit(name) != null)
                    .forEach(name -> limits.put(name, limit(own, name)));
        }
        return new Allowance(
                limits, kept.keySet().stream().collect(Collectors.toMap(name -> name, name -> open(own, name))));
    }

    /** The part of these open resources that the role can be offered, however many CPUs and memory it has booked. */
    Resources cutForBorrowing(String role, Resources open) {
        Entry own = byRole.get(Quota.owner(role));
        return own == null && kept.isEmpty() ? open : within(own, role, open, open);
    }

    /** What a role may borrow and has borrowed, as messages, for the limits that leave too little for any task. */
    List<String> whyNoLoans(String role) {
        Entry own = byRole.get(Quota.owner(role));
        List<String> reasons = new ArrayList<>();
        for (String name : List.of(Revocable.CPUS, Revocable.MEM)) {
            long least = name.equals(Revocable.CPUS) ? config.minCpusMilli() : config.minMemMilli();
            if (own != null && own.left(name) < least) {
                reasons.add(
                        "role " + own.role + " may borrow " + Revocable.plainName(name) + ":" + own.quota.limit(name)
                                + " and has borrowed " + new Value.Scalar(own.used.getOrDefault(name, 0L)));
            }
        }
        return reasons;
    }

    /** Whether quotas keep all unreserved resources from the role. Guarantees do not if nothing is free anyway. */
    boolean isClosed(String role) {
        Entry own = byRole.get(Quota.owner(role));
        long cpus = limit(own, Resources.CPUS);
        long mem = limit(own, Resources.MEM);
        if (isTooLittle(free.getOrDefault(Resources.CPUS, 0L), free.getOrDefault(Resources.MEM, 0L))) {
            return isTooLittle(cpus, mem);
        }
        return isTooLittle(Math.min(cpus, open(own, Resources.CPUS)), Math.min(mem, open(own, Resources.MEM)));
    }

    /**
     * Whether these are all the CPUs or all the memory that the role's limit leaves, so that no offer can have more.
     */
    boolean isExhaustedBy(String role, Resources offered) {
        Entry own = byRole.get(Quota.owner(role));
        return offered.milli(Resources.CPUS) >= limit(own, Resources.CPUS)
                || offered.milli(Resources.MEM) >= limit(own, Resources.MEM);
    }

    private boolean isTooLittle(long cpus, long mem) {
        return cpus < config.minCpusMilli() || mem < config.minMemMilli();
    }

    /** What is left of the role's own limit. */
    private long limit(@Nullable Entry own, String name) {
        if (own == null || own.quota.limit(name) == null) {
            return Long.MAX_VALUE;
        }
        return Math.max(0, own.left(name) - unknown(own, name));
    }

    /** What the role may use on expected agents. */
    private long unknown(Entry own, String name) {
        long unknown = 0;
        for (String role : List.of(Resources.UNRESERVED, own.role)) {
            unknown += expectedSum.getOrDefault(role, Map.of()).getOrDefault(Revocable.plainName(name), 0L);
        }
        return unknown;
    }

    /** The unreserved free resources without what is kept for the guarantees of other roles. */
    private long open(@Nullable Entry own, String name) {
        Long ofAll = kept.get(name);
        if (ofAll == null) {
            return Long.MAX_VALUE;
        }
        long ofOthers = ofAll - (own == null ? 0 : own.unmet(name));
        return Math.max(0, free.getOrDefault(name, 0L) - ofOthers);
    }

    /** See {@link Allocator#allowance}. */
    Map<String, Long> allowance(String role, Map<String, Resources> offered) {
        Entry own = byRole.get(Quota.owner(role));
        Map<String, Long> allowed = new HashMap<>();
        for (String name : kept.keySet()) {
            long back = offered.values().stream()
                    .mapToLong(some -> some.filter(Resource::isOpen).milli(name))
                    .sum();
            long ofOthers = kept.getOrDefault(name, 0L) - (own == null ? 0 : own.unmet(name));
            allowed.put(name, Math.max(0, free.getOrDefault(name, 0L) + back - ofOthers));
        }
        if (own != null) {
            for (String name : own.limited()) {
                long back = offered.entrySet().stream()
                        .filter(some -> Quota.owner(some.getKey()).equals(own.role))
                        .mapToLong(some -> some.getValue().milli(name))
                        .sum();
                allowed.merge(name, Math.max(0, own.left(name) + back), Math::min);
            }
        }
        return Map.copyOf(allowed);
    }

    QuotaLedger ledger() {
        QuotaLedger ledger = new QuotaLedger(free);
        byRole.forEach((role, entry) -> {
            Map<String, Long> below = new HashMap<>();
            entry.quota.limits().keySet().forEach(name -> below.put(name, entry.left(name) - unknown(entry, name)));
            Map<String, Long> above = new HashMap<>();
            entry.quota
                    .guarantees()
                    .forEach((name, amount) -> above.put(name, entry.covered.getOrDefault(name, 0L) - amount.milli()));
            ledger.put(role, below, above);
        });
        return ledger;
    }

    /** Whether a role has more than its limit, offers included. */
    boolean isOver(String role) {
        Entry entry = byRole.get(role);
        return entry != null && entry.limited().stream().anyMatch(name -> entry.left(name) < 0);
    }

    Map<String, Value.Scalar> charged(String role) {
        Map<String, Value.Scalar> charged = new TreeMap<>();
        Entry entry = byRole.get(role);
        if (entry != null) {
            entry.used.forEach((name, milli) -> charged.put(name, new Value.Scalar(milli)));
        }
        return charged;
    }

    /** Whether less is free than is missing for the guarantees. */
    boolean isShort() {
        return kept.entrySet().stream().anyMatch(one -> free.getOrDefault(one.getKey(), 0L) < one.getValue());
    }

    /** Whether a role was offered less than was free, and may get more since. */
    boolean canRecheck() {
        return eased;
    }

    /** Returns the roles that were offered less than was free, and resets the list. */
    Set<String> takeRestricted() {
        Set<String> roles = Set.copyOf(restricted);
        restricted.clear();
        eased = false;
        return roles;
    }

    boolean hasLimits(String role) {
        Entry own = byRole.get(Quota.owner(role));
        return own != null && !own.quota.limits().isEmpty();
    }

    /** Why a role is not offered all that is free, as a message. */
    String why(String role) {
        Entry own = byRole.get(Quota.owner(role));
        List<String> reasons = new ArrayList<>();
        if (own != null) {
            for (Map.Entry<String, Value.Scalar> limit : own.quota.limits().entrySet()) {
                long used = own.used.getOrDefault(limit.getKey(), 0L);
                reasons.add("role " + Quota.owner(role) + " is limited to " + limit.getKey() + ":" + limit.getValue()
                        + " and uses " + new Value.Scalar(used));
            }
        }
        if (!expected.isEmpty()) {
            reasons.add(expected.size() + " agents have not reported their tasks yet");
        }
        new TreeMap<>(kept).forEach((name, all) -> {
            long others = all - (own == null ? 0 : own.unmet(name));
            if (others > 0) {
                reasons.add(name + ":" + new Value.Scalar(others) + " is kept for the guarantees of other roles");
            }
        });
        return String.join("; ", reasons);
    }

    private static boolean isUnreserved(Resource resource) {
        return resource.isOpen();
    }

    private static boolean isClaimed(Resource resource) {
        return resource.traits().claim() != null;
    }

    private static void add(Map<String, Long> sums, Resources resources, int sign) {
        for (Resource resource : resources) {
            if (resource.value() instanceof Value.Scalar scalar) {
                sums.merge(resource.name(), sign * scalar.milli(), Long::sum);
            }
        }
    }
}
