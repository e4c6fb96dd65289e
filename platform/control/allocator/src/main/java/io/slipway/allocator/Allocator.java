package io.slipway.allocator;

import io.slipway.resources.Allowance;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Decides which framework is offered which resources: weighted dominant resource fairness, level by level over the
 * hierarchy of roles, then over the frameworks of a role.
 *
 * <p>All free resources of an agent go to the first framework that can have them ({@link OfferRules}). In a small
 * cluster an agent can be divided among several ({@link OfferSplitter}). A role gets unreserved resources and those
 * reserved for it.
 *
 * <p>Event driven: each event marks the agents and frameworks that it affects, and {@link #allocate} checks only these.
 * Roles and frameworks are kept sorted by their share. Granted resources are allocated to their holder until {@link
 * #release}.
 *
 * <p>Deterministic; not thread-safe: owned by the master's loop. Times are nanoseconds of any one clock.
 */
public final class Allocator {
    /**
     * Limits how often roles restricted by quotas are checked on all agents again: this pause for each agent. It also
     * slows down a framework that declines the rest of its limit on one agent after the other.
     */
    private static final long PAUSE_NANOS = 100_000;

    private static final long AT_ONCE = Long.MIN_VALUE;

    private final AllocatorConfig config;
    private final TreeMap<String, AgentEntry> agents = new TreeMap<>();
    private final TreeMap<String, FrameworkEntry> frameworks = new TreeMap<>();
    private final OfferFilters offerFilters = new OfferFilters();
    private final AllocationCandidates candidates = new AllocationCandidates();
    private final Exclusions exclusions = new Exclusions();
    private final DrfSorter sorter;
    private final Quotas quotas;
    private final Loans loans;
    private final KeptAgents kept;
    private final OfferRules rules;
    /** With quotas, each cycle starts after the agent with the latest grant, so that all agents get their turn. */
    private String last = "";

    private long nextRecheckNanos = AT_ONCE;

    public Allocator(AllocatorConfig config) {
        this.config = config;
        this.sorter = new DrfSorter(config);
        this.quotas = new Quotas(config);
        this.loans = new Loans(config, quotas);
        this.kept = new KeptAgents(agents, sorter, quotas, exclusions, candidates::agent);
        this.rules = new OfferRules(config, sorter, quotas, loans, offerFilters, kept, exclusions);
    }

    /** Replaces all quotas. A role that is not in {@code all} has none. */
    public void setQuotas(Map<String, Quota> all) {
        quotas.set(all, agents.values());
        last = "";
        nextRecheckNanos = AT_ONCE;
    }

    /**
     * Replaces the rule that keeps holders from agents. All filters end, because they were made under the earlier one.
     *
     * @param reasons why a holder may start nothing new on the agent with this id; empty if it may
     */
    public void exclude(BiFunction<Holder, String, Optional<String>> reasons) {
        exclusions.set(reasons);
        agents.keySet().forEach(offerFilters::removeAgent);
        agents.keySet().forEach(candidates::agent);
    }

    /** Changes the weights of some roles; each is above 0. */
    public void setWeights(Map<String, Double> changed) {
        sorter.setWeights(changed);
    }

    /**
     * An agent of an earlier term has not registered again yet, and its tasks are unknown. Until it does, or is
     * removed, all its resources count against every limit, so that no role exceeds its own.
     */
    public void expectAgent(String id, Resources total) {
        quotas.expect(id, total);
    }

    /** Stops waiting for an agent; it may still register. */
    public void stopExpecting(String id) {
        quotas.stopExpecting(id);
        quotas.ease();
    }

    /** Whether a role has more than its limit, offers included. */
    public boolean isOverLimit(String role) {
        return quotas.isOver(role);
    }

    /** The resources that count against a role's limit, offers included, by name. Empty for a role without a quota. */
    public Map<String, Value.Scalar> charged(String role) {
        return quotas.charged(role);
    }

    /**
     * How much more quotas allow a role, in thousandths by the name of each resource that they restrict.
     *
     * @param offered by role: resources that are only offered, and count as free
     */
    public Map<String, Long> allowance(String role, Map<String, Resources> offered) {
        return quotas.allowance(role, offered);
    }

    /** What quotas leave at present, offers counted as used. */
    public QuotaLedger ledger() {
        return quotas.ledger();
    }

    /** The free resources of an agent that reservations, claims and quotas allow a holder. */
    public Resources available(Holder holder, String agent) {
        return AgentEntry.unlessClaimed(rules.offerable(agent(agent), holder.role()), holder.framework());
    }

    /** Whether the quota that a role counts against has limits. */
    public boolean hasLimits(String role) {
        return quotas.hasLimits(role);
    }

    /** Why quotas allow a role no further offers, as messages; empty if they do. */
    public List<String> quotaReasons(String role) {
        return quotas.isClosed(role) ? List.of(quotas.why(role)) : List.of();
    }

    /** Whether less is free than is missing for all guarantees. */
    public boolean isShortOfGuarantees() {
        return quotas.isShort();
    }

    /** Adds an agent or changes its resources. Removes the filters for it. */
    public void putAgent(String id, Resources total) {
        AgentEntry agent = agents.get(id);
        if (agent == null) {
            agents.put(id, new AgentEntry(id, total));
        } else {
            sorter.shrink(agent.total());
            quotas.reserve(agent.total(), -1);
            agent.resize(total);
        }
        sorter.grow(total);
        quotas.reserve(total, 1);
        quotas.stopExpecting(id);
        freeChanged(agent(id));
        offerFilters.removeAgent(id);
        candidates.agent(id);
    }

    /** Sets all revocable resources of an agent, allocated or not. */
    public void lend(String id, Resources lendable) {
        AgentEntry agent = agent(id);
        agent.lend(Revocable.lent(lendable));
        if (loans.arePossible(agent)) {
            candidates.agent(id);
        }
    }

    /** Whether more revocable resources of an agent are in use or offered than it lends now. */
    public boolean isOverdrawn(String id) {
        return agent(id).isOverdrawn();
    }

    /** Sets whether a framework is offered revocable resources. New frameworks are not. */
    public void setBorrowing(String id, boolean borrows) {
        FrameworkEntry framework = framework(id);
        framework.borrows = borrows;
        updateWaiting(framework, framework.roles);
    }

    /** Why quotas let a holder that wants to borrow have no more, as messages; empty if they do. */
    public List<String> loanReasons(Holder holder) {
        return loans.isWaiting(holder) ? quotas.whyNoLoans(holder.role()) : List.of();
    }

    /** Sets whether the agent can run tasks. New agents are inactive. */
    public void setAgentActive(String id, boolean active) {
        AgentEntry agent = agent(id);
        agent.active = active;
        freeChanged(agent);
        candidates.agent(id);
    }

    /** Removes the agent with everything that was allocated on it. */
    public void removeAgent(String id) {
        AgentEntry agent = agents.remove(id);
        quotas.stopExpecting(id);
        if (agent != null) {
            sorter.shrink(agent.total());
            agent.held.forEach(sorter::credit);
            quotas.reserve(agent.total(), -1);
            agent.held.forEach((holder, resources) -> quotas.charge(holder, resources, -1));
            agent.held.keySet().forEach(this::closeUnlessSubscribed);
            agent.active = false;
            freeChanged(agent);
            offerFilters.removeAgent(id);
        }
    }

    /** Updates quotas after the free resources of an agent have changed, other than by a grant. */
    private void freeChanged(AgentEntry agent) {
        quotas.recount(agent);
        quotas.ease();
    }

    /**
     * Adds or changes a framework. New frameworks are inactive.
     *
     * @param roles the roles that it subscribed to
     * @param suppressed the roles for which it wants no offers at present
     * @param gpuAware whether it can be offered agents with GPUs
     */
    public void putFramework(String id, Set<String> roles, Set<String> suppressed, boolean gpuAware) {
        FrameworkEntry framework = frameworks.computeIfAbsent(id, FrameworkEntry::new);
        Set<String> before = Set.copyOf(framework.roles);
        framework.roles.clear();
        framework.roles.addAll(roles);
        framework.suppressed.clear();
        framework.suppressed.addAll(suppressed);
        framework.gpuAware = gpuAware;
        updateWaiting(framework, before);
        updateWaiting(framework, framework.roles);
        for (String role : before) {
            if (!roles.contains(role)) {
                leave(new Holder(id, role));
            }
        }
    }

    /** Ends offers to the framework in this role. Resources stay allocated until they are released. */
    private void leave(Holder holder) {
        sorter.close(holder);
        offerFilters.removeHolder(holder);
        kept.forget(holder);
    }

    /** Sets whether the framework is connected. */
    public void setFrameworkActive(String id, boolean active) {
        FrameworkEntry framework = framework(id);
        framework.active = active;
        updateWaiting(framework, framework.roles);
    }

    /** Removes the framework. Its resources stay allocated until they are released. */
    public void removeFramework(String id) {
        FrameworkEntry gone = frameworks.remove(id);
        if (gone != null) {
            gone.active = false;
            updateWaiting(gone, gone.roles);
            gone.roles.forEach(role -> leave(new Holder(id, role)));
        }
    }

    /** Stops offers for {@code roles}; an empty set means all roles. */
    public void suppress(String framework, Set<String> roles) {
        FrameworkEntry entry = framework(framework);
        entry.suppressed.addAll(roles.isEmpty() ? entry.roles : roles);
        updateWaiting(entry, entry.roles);
    }

    /** Resumes offers for {@code roles} and removes their filters; an empty set means all roles. */
    public void revive(String framework, Set<String> roles) {
        FrameworkEntry entry = framework(framework);
        Set<String> revived = roles.isEmpty() ? Set.copyOf(entry.roles) : roles;
        entry.suppressed.removeAll(revived);
        for (String role : revived) {
            offerFilters.removeHolder(new Holder(framework, role));
            kept.forget(new Holder(framework, role));
        }
        updateWaiting(entry, revived);
    }

    /** Allocates resources that are already in use, such as those of tasks that an agent reports. */
    public void charge(Holder holder, String agent, Resources resources) {
        if (!resources.isEmpty()) {
            take(agent(agent), holder, resources);
            quotas.ease();
        }
    }

    private void take(AgentEntry agent, Holder holder, Resources resources) {
        agent.take(holder, resources);
        sorter.charge(holder, resources);
        quotas.charge(holder, resources, 1);
        quotas.recount(agent);
    }

    /**
     * Frees allocated resources. Has no effect if the agent was removed.
     *
     * @throws IllegalArgumentException if they are not allocated to the holder
     */
    public void release(Holder holder, String agent, Resources resources) {
        AgentEntry entry = agents.get(agent);
        if (entry != null && !resources.isEmpty()) {
            entry.release(holder, resources);
            sorter.credit(holder, resources);
            quotas.charge(holder, resources, -1);
            freeChanged(entry);
            closeUnlessSubscribed(holder);
            candidates.agent(agent);
        }
    }

    private void closeUnlessSubscribed(Holder holder) {
        if (!hasRole(holder)) {
            sorter.close(holder);
        }
    }

    private boolean hasRole(Holder holder) {
        FrameworkEntry framework = frameworks.get(holder.framework());
        return framework != null && framework.roles.contains(holder.role());
    }

    /**
     * Adds a filter: until {@code untilNanos} the holder is not offered these resources of the agent or a part of them.
     * Has no effect if the framework has left the role.
     */
    public void refuse(Holder holder, String agent, Resources resources, long untilNanos) {
        if (hasRole(holder)) {
            offerFilters.add(holder, agent, resources, untilNanos);
        }
    }

    /** The holder launched a task on the agent. */
    public void started(Holder holder, String agent, long nowNanos) {

        kept.started(holder, agent, nowNanos);
    }

    /**
     * The holder declined a whole offer. Perhaps it was too small for its task. If this happens again where frameworks
     * with a larger share hold resources, an agent is kept for the holder for a while: the one where most may become
     * free.
     */
    public void declined(Holder holder, String agent, Resources resources, long nowNanos) {
        Account.OfHolder account = sorter.waiting(holder);
        AgentEntry entry = agents.get(agent);
        if (account != null && entry != null && config.isEnough(resources)) {
            kept.declined(account, entry, resources, nowNanos);
        }
    }

    /** Whether another framework waits that could be offered these resources of {@code by}. */
    public boolean isWantedByOthers(Holder by, String agent, Resources resources, long nowNanos) {
        AgentEntry entry = agents.get(agent);
        return entry != null && entry.active && rules.isWantedByOthers(by, entry, resources, nowNanos);
    }

    /** Grants free resources where something has changed since the last call, and allocates them. */
    public List<Grant> allocate(long nowNanos) {
        offerFilters.expire(nowNanos, candidates::pair);
        kept.expire(nowNanos);
        recheckRestrictedRoles(nowNanos);
        List<Grant> grants = new ArrayList<>();
        NavigableSet<String> marked = candidates.agents(agents);
        String begin = last;
        allocate(begin.isEmpty() ? marked : marked.tailSet(begin, false), nowNanos, grants);
        if (!begin.isEmpty()) {
            allocate(marked.headSet(begin, true), nowNanos, grants);
        }
        candidates.clear();
        return grants;
    }

    private void allocate(Set<String> some, long nowNanos, List<Grant> grants) {
        for (String id : some) {
            AgentEntry agent = agents.get(id);
            if (agent != null && agent.active) {
                allocate(agent, nowNanos, grants);
            }
        }
    }

    private void allocate(AgentEntry agent, long nowNanos, List<Grant> grants) {
        Map<Holder, Resources> granted = new LinkedHashMap<>();
        Account.OfHolder next;
        while ((next = rules.next(agent, candidates, nowNanos)) != null) {
            Resources offered = rules.part(agent, next, nowNanos);
            take(agent, next.holder, offered);
            granted.merge(next.holder, offered, Resources::plus);
            last = quotas.isNone() ? "" : agent.id;
        }
        granted.forEach((holder, resources) -> grants.add(new Grant(holder, agent.id, resources)));
    }

    /** How much a role may launch in all on these grants of the last {@link #allocate}, and on wider ones. */
    public Allowance allowanceWith(String role, List<Grant> granted) {
        Allowance allowance = quotas.left(role);
        for (Grant grant : granted) {
            allowance = allowance.charged(grant.resources(), -1);
        }
        return allowance;
    }

    /**
     * Adds what quotas have kept out of a holder's grants, on all agents. The holder must launch no more than its
     * allowance. All of it is allocated until it is released, so nobody else gets the same part of the quota meanwhile.
     */
    public List<Grant> widen(Holder holder, List<Grant> granted, Allowance allowance, long nowNanos) {
        Map<String, Resources> all = new TreeMap<>();
        granted.forEach(grant -> all.merge(grant.agent(), grant.resources(), Resources::plus));
        Account.OfHolder account = sorter.waiting(holder);
        if (account != null && !allowance.isAny()) {
            for (AgentEntry agent : agents.values()) {
                Resources more = agent.active ? rules.withoutQuotas(agent, account) : Resources.EMPTY;
                if (!more.isEmpty()
                        && (all.containsKey(agent.id) || rules.wants(account, agent, allowance.cut(more), nowNanos))) {
                    take(agent, holder, more);
                    all.merge(agent.id, more, Resources::plus);
                }
            }
        }
        return all.entrySet().stream()
                .map(one -> new Grant(holder, one.getKey(), one.getValue()))
                .toList();
    }

    /** The active agents of which a holder has declined something a short while ago. */
    public Stream<String> filtered(Holder holder) {
        return offerFilters.agents(holder).filter(id -> agents.containsKey(id) && agent(id).active);
    }

    /** Marks the roles that were restricted by quotas if they may get more now. */
    private void recheckRestrictedRoles(long nowNanos) {
        if (quotas.canRecheck() && nowNanos >= nextRecheckNanos) {
            quotas.takeRestricted().forEach(role -> sorter.waiting(role).forEach(candidates::holder));
            nextRecheckNanos = nowNanos + PAUSE_NANOS * agents.size();
        }
    }

    /** When to call {@link #allocate} again if nothing else happens. */
    public OptionalLong nextExpiry() {
        OptionalLong expiry = earlier(offerFilters.nextExpiry(), kept.nextExpiry());
        boolean sooner = expiry.isEmpty() || nextRecheckNanos < expiry.getAsLong();
        return quotas.canRecheck() && sooner && nextRecheckNanos != AT_ONCE
                ? OptionalLong.of(nextRecheckNanos)
                : expiry;
    }

    private static OptionalLong earlier(OptionalLong one, OptionalLong other) {
        return one.isEmpty() || (other.isPresent() && other.getAsLong() < one.getAsLong()) ? other : one;
    }

    /**
     * Why free resources are not offered, by agent and holder. Agents without free resources are left out. In a large
     * cluster the list ends after about {@value Explanation#MOST} reasons; agents are sorted by id.
     */
    public List<Rejection> explain(long nowNanos) {
        return new Explanation(config, quotas, offerFilters, kept::keptFor, exclusions, nowNanos)
                .of(agents.values(), frameworks.values());
    }

    /** The agents that are kept for other holders and therefore not offered to this one, with those holders. */
    public Map<String, Holder> keptFrom(Holder holder) {
        return kept.keptFrom(holder);
    }

    /** The free resources of an agent; empty if it is unknown. */
    public Resources free(String agent) {
        AgentEntry entry = agents.get(agent);
        return entry == null ? Resources.EMPTY : entry.free();
    }

    /** The revocable resources of an agent that are neither offered nor in use. */
    public Resources unlent(String agent) {
        AgentEntry entry = agents.get(agent);
        return entry == null ? Resources.EMPTY : entry.unlent();
    }

    /** The resources of an agent that a holder has, offered or in use. */
    public Resources held(Holder holder, String agent) {
        AgentEntry entry = agents.get(agent);
        return entry == null ? Resources.EMPTY : entry.held.getOrDefault(holder, Resources.EMPTY);
    }

    /** The resources that each holder has on all agents, offered or in use, by name. */
    public Map<Holder, Map<String, Value.Scalar>> used() {
        return sorter.all();
    }

    /** A role's dominant share of the cluster, divided by its weight. */
    public double share(String role) {
        return sorter.share(role);
    }

    /** Updates in which of these roles the framework waits for offers. */
    private void updateWaiting(FrameworkEntry framework, Set<String> roles) {
        for (String role : roles) {
            Holder holder = new Holder(framework.id, role);
            boolean waits = framework.active && framework.roles.contains(role) && !framework.suppressed.contains(role);
            sorter.setWaiting(holder, waits, framework.gpuAware);
            loans.setWaiting(holder, waits && framework.borrows);
            if (waits) {
                candidates.holder(holder);
            }
        }
    }

    private AgentEntry agent(String id) {
        AgentEntry agent = agents.get(id);
        if (agent == null) {
            throw new IllegalArgumentException("agent " + id + ": unknown to the allocator");
        }
        return agent;
    }

    private FrameworkEntry framework(String id) {
        FrameworkEntry framework = frameworks.get(id);
        if (framework == null) {
            throw new IllegalArgumentException("framework " + id + ": unknown to the allocator");
        }
        return framework;
    }
}
