package io.slipway.allocator;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the allocator in their simplest form: each cycle checks every agent, and sorts all holders for each
 * grant.
 */
final class NaiveAllocator {
    private static final List<String> COUNTED = List.of("cpus", "mem", "disk", "gpus", "ports");

    private final AllocatorConfig config;
    private final Map<String, Resources> totals = new TreeMap<>();
    private final Map<String, Boolean> active = new TreeMap<>();
    private final Map<String, Framework> frameworks = new TreeMap<>();
    private final List<Held> held = new ArrayList<>();
    private final List<Refused> refused = new ArrayList<>();
    private final Map<String, Long> grantsOfRole = new TreeMap<>();
    private final Map<String, Long> grantsOfHolder = new TreeMap<>();
    private Map<String, Quota> quotas = Map.of();
    private String last = "";

    record Framework(Set<String> roles, Set<String> suppressed, boolean gpuAware, boolean active) {}

    record Held(Holder holder, String agent, Resources resources) {}

    record Refused(Holder holder, String agent, Resources resources, long until) {}

    NaiveAllocator(AllocatorConfig config) {
        this.config = config;
    }

    void putAgent(String id, Resources total) {
        totals.put(id, total);
        active.putIfAbsent(id, false);
        refused.removeIf(filter -> filter.agent.equals(id));
    }

    void setAgentActive(String id, boolean isActive) {
        active.put(id, isActive);
    }

    void removeAgent(String id) {
        totals.remove(id);
        active.remove(id);
        List<Held> lost = held.stream().filter(part -> part.agent.equals(id)).toList();
        held.removeIf(part -> part.agent.equals(id));
        lost.forEach(part -> leave(part.holder));
        refused.removeIf(filter -> filter.agent.equals(id));
    }

    void putFramework(String id, Framework framework) {
        Framework before = frameworks.put(id, framework);
        if (before != null) {
            before.roles.forEach(role -> leave(new Holder(id, role)));
        }
    }

    /** A framework that has left a role, and released everything, starts from zero if it takes the role again. */
    private void leave(Holder holder) {
        if (!frameworks.get(holder.framework()).roles.contains(holder.role())) {
            refused.removeIf(filter -> filter.holder.equals(holder));
            if (held.stream().noneMatch(part -> part.holder.equals(holder))) {
                grantsOfHolder.remove(holder.toString());
            }
        }
    }

    Framework framework(String id) {
        return frameworks.get(id);
    }

    void revive(String id, Set<String> roles) {
        refused.removeIf(filter -> filter.holder.framework().equals(id) && roles.contains(filter.holder.role()));
    }

    void release(Holder holder, String agent, Resources resources) {
        held.remove(new Held(holder, agent, resources));
        leave(holder);
    }

    void refuse(Holder holder, String agent, Resources resources, long until) {
        if (frameworks.get(holder.framework()).roles.contains(holder.role())) {
            refused.add(new Refused(holder, agent, resources, until));
        }
    }

    void setQuotas(Map<String, Quota> all) {
        quotas = all;
        last = "";
    }

    List<Grant> allocate(long now) {
        List<Grant> grants = new ArrayList<>();
        List<String> agents = new ArrayList<>(totals.keySet());
        Collections.rotate(agents, -(int)
                agents.stream().filter(agent -> agent.compareTo(last) <= 0).count());
        for (String agent : agents) {
            Map<Holder, Resources> parts = new LinkedHashMap<>();
            for (Grant next = next(agent, now); next != null; next = next(agent, now)) {
                Resources before = parts.getOrDefault(next.holder(), Resources.EMPTY);
                parts.put(next.holder(), before.plus(next.resources()));
                held.remove(new Held(next.holder(), agent, before));
                held.add(new Held(next.holder(), agent, parts.get(next.holder())));
                grantsOfRole.merge(next.holder().role(), 1L, Long::sum);
                grantsOfHolder.merge(next.holder().toString(), 1L, Long::sum);
                last = quotas.isEmpty() ? "" : agent;
            }
            parts.forEach((holder, resources) -> grants.add(new Grant(holder, agent, resources)));
        }
        return grants;
    }

    private @Nullable Grant next(String agent, long now) {
        if (!active.get(agent)) {
            return null;
        }
        Resources free = free(agent);
        Resources everywhere = quotas.isEmpty() ? Resources.EMPTY : freeToAll();
        for (Holder holder : sorted()) {
            Resources offered = offerable(holder, free, everywhere);
            if (canGet(agent, holder, offered, now)) {
                return new Grant(holder, agent, part(agent, holder, offered, everywhere, now));
            }
        }
        return null;
    }

    private Resources offerable(Holder holder, Resources free, Resources everywhere) {
        return withinQuotas(
                holder.role(),
                free.filter(part -> part.role().equals("*") || isIn(holder.role(), part.role() + "/")),
                everywhere);
    }

    /** In a small cluster, an agent is offered in parts while other frameworks could have it too. */
    private Resources part(String agent, Holder to, Resources offered, Resources everywhere, long now) {
        boolean wanted = sorted().stream()
                .anyMatch(other -> !other.framework().equals(to.framework())
                        && canGet(agent, other, offerable(other, offered, everywhere), now));
        int parts = OfferSplitter.parts(share(List.of(new Held(to, agent, totals.get(agent)))));
        Resources part = OfferSplitter.part(offered, totals.get(agent), parts);
        return wanted && canGet(agent, to, part, now) ? part : offered;
    }

    private Resources freeToAll() {
        Resources sum = Resources.EMPTY;
        for (String agent : totals.keySet()) {
            sum = active.get(agent)
                    ? sum.plus(
                            free(agent).ofRole("*").filter(part -> !part.name().equals("ports")))
                    : sum;
        }
        return sum;
    }

    private Resources withinQuotas(String role, Resources free, Resources everywhere) {
        if (limit(role, "cpus") < config.minCpusMilli() || limit(role, "mem") < config.minMemMilli()) {
            return Resources.EMPTY;
        }
        boolean closed = leftByOthers(role, "cpus", everywhere) < config.minCpusMilli()
                || leftByOthers(role, "mem", everywhere) < config.minMemMilli();
        List<Resource> some = new ArrayList<>();
        for (Resource part : free) {
            boolean open = part.role().equals("*");
            if (closed && open) {
                continue;
            }
            if (part.value() instanceof Value.Scalar scalar) {
                long headroom = limit(role, part.name());
                if (open) {
                    long reserved =
                            free.filter(other -> !other.role().equals("*")).milli(part.name());
                    headroom = Math.max(0, Math.min(headroom - reserved, leftByOthers(role, part.name(), everywhere)));
                }
                headroom = part.name().equals("gpus") ? headroom / 1000 * 1000 : headroom;
                some.add(new Resource(part.name(), part.role(), new Value.Scalar(Math.min(headroom, scalar.milli()))));
            } else {
                some.add(part);
            }
        }
        return Resources.of(some);
    }

    private long limit(String role, String name) {
        Quota quota = quotas.getOrDefault(Quota.owner(role), Quota.NONE);
        Value.Scalar limit = quota.limits().get(name);
        return limit == null ? Long.MAX_VALUE : Math.max(0, limit.milli() - used(Quota.owner(role), name));
    }

    private long leftByOthers(String role, String name, Resources everywhere) {
        long kept = 0;
        boolean guaranteed = false;
        for (Map.Entry<String, Quota> quota : quotas.entrySet()) {
            Value.Scalar guarantee = quota.getValue().guarantees().get(name);
            if (guarantee != null) {
                guaranteed = true;
                boolean own = quota.getKey().equals(Quota.owner(role));
                kept += own ? 0 : Math.max(0, guarantee.milli() - covered(quota.getKey(), name));
            }
        }
        return guaranteed ? Math.max(0, everywhere.milli(name) - kept) : Long.MAX_VALUE;
    }

    /** What counts for a role's limit: everything it has. */
    long used(String role, String name) {
        return held.stream()
                .filter(part -> Quota.owner(part.holder.role()).equals(role))
                .mapToLong(part -> part.resources.milli(name))
                .sum();
    }

    /** What counts for a role's guarantee: all that is reserved for it, and the unreserved resources it has. */
    private long covered(String role, String name) {
        long reserved = totals.values().stream()
                .mapToLong(total -> total.filter(part -> !part.role().equals("*")
                                && Quota.owner(part.role()).equals(role))
                        .milli(name))
                .sum();
        return reserved
                + held.stream()
                        .filter(part -> Quota.owner(part.holder.role()).equals(role))
                        .mapToLong(part -> part.resources.ofRole("*").milli(name))
                        .sum();
    }

    Resources free(String agent) {
        List<Resource> free = new ArrayList<>();
        for (Resource total : totals.get(agent)) {
            Value left = total.value();
            for (Held part : held) {
                for (Resource taken : part.agent.equals(agent) ? part.resources : Resources.EMPTY) {
                    if (taken.name().equals(total.name()) && taken.role().equals(total.role())) {
                        left = left instanceof Value.Scalar scalar
                                ? new Value.Scalar(Math.max(0, scalar.milli() - ((Value.Scalar) taken.value()).milli()))
                                : ((Value.Ranges) left).minus((Value.Ranges) taken.value());
                    }
                }
            }
            free.add(new Resource(total.name(), total.role(), left));
        }
        return Resources.of(free);
    }

    private boolean canGet(String agent, Holder holder, Resources offered, long now) {
        boolean useful = offered.milli("cpus") >= config.minCpusMilli() || offered.milli("mem") >= config.minMemMilli();
        boolean gpus = totals.get(agent).milli("gpus") > 0;
        return useful
                && (!gpus || frameworks.get(holder.framework()).gpuAware)
                && refused.stream()
                        .noneMatch(filter -> filter.holder.equals(holder)
                                && filter.agent.equals(agent)
                                && filter.until > now
                                && filter.resources.contains(offered));
    }

    private List<Holder> sorted() {
        List<Holder> holders = new ArrayList<>();
        frameworks.forEach((id, framework) -> framework.roles.stream()
                .filter(role -> framework.active && !framework.suppressed.contains(role))
                .forEach(role -> holders.add(new Holder(id, role))));
        Map<Holder, Double> own = new HashMap<>();
        for (Holder holder : holders) {
            own.put(
                    holder,
                    share(held.stream()
                            .filter(part -> part.holder.equals(holder))
                            .toList()));
        }
        holders.sort(Comparator.comparing(Holder::role, this::compareRoles)
                .thenComparingDouble(own::get)
                .thenComparingLong(holder -> grantsOfHolder.getOrDefault(holder.toString(), 0L))
                .thenComparing(Holder::framework));
        return holders;
    }

    /** At the first level at which they differ. A name that ends with a slash is a role with all below it. */
    private int compareRoles(String one, String other) {
        int level = 0;
        while (!one.equals(other) && at(one, level).equals(at(other, level))) {
            level++;
        }
        return Comparator.<String>comparingDouble(name -> share(held.stream()
                                .filter(part -> isIn(part.holder.role(), name))
                                .toList())
                        / config.weights().getOrDefault(name.replaceFirst("/$", ""), 1.0))
                .thenComparingLong(name -> grantsOfRole.entrySet().stream()
                        .filter(role -> isIn(role.getKey(), name))
                        .mapToLong(Map.Entry::getValue)
                        .sum())
                .thenComparing(name -> name)
                .compare(at(one, level), at(other, level));
    }

    private static String at(String role, int level) {
        List<String> parts = List.of(role.split("/"));
        return level < parts.size() ? String.join("/", parts.subList(0, level + 1)) + "/" : role;
    }

    private static boolean isIn(String role, String name) {
        return name.endsWith("/") ? (role + "/").startsWith(name) : role.equals(name);
    }

    private double share(List<Held> parts) {
        double share = 0;
        for (String name : COUNTED) {
            long all = totals.values().stream()
                    .mapToLong(total -> count(total, name))
                    .sum();
            long mine = parts.stream()
                    .mapToLong(part -> count(part.resources, name))
                    .sum();
            share = all > 0 ? Math.max(share, (double) mine / all) : share;
        }
        return share;
    }

    private static long count(Resources resources, String name) {
        return name.equals("ports") ? resources.ranges(name).size() : resources.milli(name);
    }
}
