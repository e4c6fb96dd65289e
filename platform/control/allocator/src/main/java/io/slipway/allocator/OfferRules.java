package io.slipway.allocator;

import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides who is offered the free resources of one agent next, and how much of them. It allocates nothing. */
final class OfferRules {
    /** Up to this many holders are checked one by one; for more, searching all in sorted order is faster. */
    private static final int FEW = 8;

    private final AllocatorConfig config;
    private final DrfSorter sorter;
    private final Quotas quotas;
    private final Exclusions exclusions;
    private final Loans loans;
    private final OfferFilters offerFilters;
    private final KeptAgents kept;

    OfferRules(
            AllocatorConfig config,
            DrfSorter sorter,
            Quotas quotas,
            Loans loans,
            OfferFilters offerFilters,
            KeptAgents kept,
            Exclusions exclusions) {
        this.config = config;
        this.sorter = sorter;
        this.quotas = quotas;
        this.exclusions = exclusions;
        this.loans = loans;
        this.offerFilters = offerFilters;
        this.kept = kept;
    }

    /** The candidate with the lowest share that can have something of the agent; null if there is none. */
    Account.@Nullable OfHolder next(AgentEntry agent, AllocationCandidates candidates, long nowNanos) {
        if (!config.isUseful(agent.free()) && !loans.arePossible(agent)) {
            return null;
        }
        if (candidates.isWhole(agent.id)) {
            return firstOfAll(agent, nowNanos);
        }
        Set<Holder> some = candidates.holders(agent.id);
        return some.size() > FEW ? firstOfAll(agent, nowNanos) : firstOf(agent, some, nowNanos);
    }

    /** If the unreserved resources are too small to offer, only roles with reservations on the agent are checked. */
    private Account.@Nullable OfHolder firstOfAll(AgentEntry agent, long nowNanos) {
        boolean open = config.isUseful(agent.free().ofRole(Resources.UNRESERVED))
                || loans.arePossible(agent)
                || agent.free().entries().stream()
                        .anyMatch(resource -> resource.traits().claim() != null);
        Map<Holder, List<OfferFilters.Filter>> filters = offerFilters.on(agent.id);
        for (Account.OfRole role :
                open ? sorter.sorted() : sorter.sorted(agent.free().roles())) {
            Resources offered = offerable(agent, role.name());
            for (Account.OfHolder account : role.waiting) {
                Resources all = loans.addTo(offered, agent, account.holder);
                if (canGet(account, agent, all, filters.get(account.holder), nowNanos)) {
                    return account;
                }
            }
        }
        return null;
    }

    private Account.@Nullable OfHolder firstOf(AgentEntry agent, Set<Holder> holders, long nowNanos) {
        Account.OfHolder first = null;
        for (Holder holder : holders) {
            Account.OfHolder account = sorter.waiting(holder);
            if (account != null
                    && (first == null || Account.OfHolder.BY_SHARE.compare(account, first) < 0)
                    && canGet(
                            account,
                            agent,
                            loans.addTo(offerable(agent, holder.role()), agent, holder),
                            offerFilters.on(agent.id).get(holder),
                            nowNanos)) {
                first = account;
            }
        }
        return first;
    }

    /** What to offer to the next holder: all that it can have, or a part if other frameworks can have it too. */
    Resources part(AgentEntry agent, Account.OfHolder next, long nowNanos) {
        Resources all = offerable(agent, next);
        int parts = OfferSplitter.parts(sorter.shareOf(agent.total()));
        if (parts == 1 || !isWantedByOthers(next.holder, agent, all, nowNanos)) {
            return all;
        }
        Resources part = OfferSplitter.part(all, agent.total().plus(agent.lendable()), parts);
        boolean may = canGet(next, agent, part, offerFilters.on(agent.id).get(next.holder), nowNanos);
        return may && !next.hasDeclined(part) ? part : all;
    }

    /** Whether another framework waits that could be offered these resources of {@code by}. */
    boolean isWantedByOthers(Holder by, AgentEntry agent, Resources resources, long nowNanos) {

        for (Account.OfRole role : sorter.sorted()) {
            Resources visible = AgentEntry.visible(resources, role.name());
            Resources offered = quotas.isNone() ? visible : quotas.cut(role.name(), visible);
            for (Account.OfHolder account : role.waiting) {
                if (!account.holder.framework().equals(by.framework())
                        && canGet(
                                account,
                                agent,
                                loans.isWaiting(account.holder) ? offered : Revocable.ordinary(offered),
                                offerFilters.on(agent.id).get(account.holder),
                                nowNanos)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean canGet(
            Account.OfHolder account,
            AgentEntry agent,
            Resources offered,
            @Nullable List<OfferFilters.Filter> filters,
            long nowNanos) {
        Resources open = keep(agent, account, offered);
        return !(agent.hasGpus() && !account.gpuAware)
                && (config.isUseful(open) || loans.areIn(open, account.holder))
                && OfferFilters.blocking(filters, open, nowNanos) == null;
    }

    private Resources offerable(AgentEntry agent, Account.OfHolder account) {
        return keep(agent, account, loans.addTo(offerable(agent, account.holder.role()), agent, account.holder));
    }

    /** Without the claims of others. If the agent is kept for another holder, only reserved resources are left. */
    private Resources keep(AgentEntry agent, Account.OfHolder account, Resources offered) {
        Resources own =
                exclusions.cut(account.holder, agent.id, AgentEntry.unlessClaimed(offered, account.holder.framework()));
        return kept.isKeptFrom(agent.id, account) ? own.filter(resource -> !resource.isOpen()) : own;
    }

    /** The free resources of the agent that reservations and quotas allow the role. */
    Resources offerable(AgentEntry agent, String role) {
        Resources free = agent.freeFor(role);
        return quotas.isNone() ? free : quotas.cut(role, free);
    }

    /** What a holder could have of an agent without quotas. */
    Resources withoutQuotas(AgentEntry agent, Account.OfHolder account) {
        Resources free = agent.freeFor(account.holder.role());
        return keep(agent, account, loans.isWaiting(account.holder) ? free.plus(agent.unlent()) : free);
    }

    /** Whether these resources of an agent are worth an offer, and the holder has not declined them. */
    boolean wants(Account.OfHolder account, AgentEntry agent, Resources offered, long nowNanos) {
        return canGet(account, agent, offered, offerFilters.on(agent.id).get(account.holder), nowNanos);
    }
}
