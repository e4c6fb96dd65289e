package io.slipway.allocator;

import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Agents whose free resources are kept for one holder each. Its task needs more than what becomes free at a time, and
 * would never start if frameworks with small tasks took all of it at once. The allocator does not know how large the
 * task is, or whether there is one. So an agent is kept only while its free resources grow, and a holder that launches
 * nothing has to wait before another agent is kept for it.
 */
final class KeptAgents {
    private static final long SECOND = 1_000_000_000L;

    /** The free resources have to grow within this time. */
    static final long PATIENCE_NANOS = 15 * SECOND;

    static final long MOST_NANOS = 120 * SECOND;

    /** How long no other agent is kept for a holder that launched nothing. */
    static final long PAUSE_NANOS = 300 * SECOND;

    /** At most one agent in this many is kept at a time, but always one. */
    private static final int ONE_OF = 16;

    private final Map<String, Kept> byAgent = new TreeMap<>();
    private final Map<Holder, Long> pausedUntil = new HashMap<>();
    private final Map<String, AgentEntry> agents;
    private final DrfSorter sorter;
    private final Quotas quotas;
    private final Exclusions exclusions;
    private final Consumer<String> ended;

    /** @param ended gets the id of each agent that is no longer kept */
    KeptAgents(
            Map<String, AgentEntry> agents,
            DrfSorter sorter,
            Quotas quotas,
            Exclusions exclusions,
            Consumer<String> ended) {
        this.agents = agents;
        this.sorter = sorter;
        this.quotas = quotas;
        this.exclusions = exclusions;
        this.ended = ended;
    }

    private static final class Kept {
        final Account.OfHolder account;
        final long endNanos;
        long movedNanos;
        Resources most;

        Kept(Account.OfHolder account, long nowNanos, Resources free) {
            this.account = account;
            this.endNanos = nowNanos + MOST_NANOS;
            this.movedNanos = nowNanos;
            this.most = free;
        }

        long untilNanos() {
            return Math.min(endNanos, movedNanos + PATIENCE_NANOS);
        }
    }

    /** The holder launched a task on the agent. */
    void started(Holder holder, String agent, long nowNanos) {
        Account.OfHolder account = sorter.waiting(holder);
        if (account != null) {
            account.declined = Resources.EMPTY;
        }
        forget(holder);
        AgentEntry entry = agents.get(agent);
        if (entry != null) {
            entry.started(holder, nowNanos, nowNanos - MOST_NANOS);
        }
        if (holder.equals(holder(agent))) {
            end(agent, true, nowNanos);
        }
    }

    /** See {@link Allocator#declined}. */
    void declined(Account.OfHolder account, AgentEntry entry, Resources resources, long nowNanos) {
        boolean again = account.hasDeclined(resources);
        account.declined = resources;
        boolean more = entry.held.keySet().stream().anyMatch(other -> sorter.isBehind(other, account));
        if (account.holder.equals(holder(entry.id))) {
            if (!more) {
                end(entry.id, false, nowNanos);
            }
        } else if (more
                && again
                && !account.quantities.isMostlyBorrowed()
                && !quotas.isExhaustedBy(account.holder.role(), resources)
                && entry.isMostlyUsed()
                && canKeep(account, nowNanos)) {
            keep(roomiest(entry, account, nowNanos), account, nowNanos);
        }
    }

    /** The agent where most may become free for the holder; {@code first} if no other has more. */
    private AgentEntry roomiest(AgentEntry first, Account.OfHolder account, long nowNanos) {
        long since = nowNanos - MOST_NANOS;
        AgentEntry best = first;
        double most = first.expectedRoom(other -> sorter.isBehind(other, account), since);
        for (AgentEntry agent : agents.values()) {
            boolean isOpen = agent.active
                    && agent.isMostlyUsed()
                    && holder(agent.id) == null
                    && exclusions.reason(account.holder, agent.id).isEmpty();
            double room = isOpen ? agent.expectedRoom(other -> sorter.isBehind(other, account), since) : 0;
            if (room > most) {
                best = agent;
                most = room;
            }
        }
        return best;
    }

    /** The agents that are kept for other holders and therefore not offered to this one, with those holders. */
    Map<String, Holder> keptFrom(Holder holder) {
        Map<String, Holder> all = new TreeMap<>();
        for (String agent : byAgent.keySet()) {
            Holder other = keptFor(holder, agent);
            if (other != null) {
                all.put(agent, other);
            }
        }
        return all;
    }

    @Nullable
    Holder keptFor(Holder holder, String agent) {
        Account.OfHolder account = sorter.waiting(holder);
        return account != null && isKeptFrom(agent, account) ? holder(agent) : null;
    }

    /** Whether another agent may be kept for the holder: it has none, need not wait, and the limit is not reached. */
    private boolean canKeep(Account.OfHolder account, long nowNanos) {
        boolean paused = pausedUntil.getOrDefault(account.holder, Long.MIN_VALUE) > nowNanos;
        boolean has = byAgent.values().stream().anyMatch(kept -> kept.account == account);
        return !paused && !has && byAgent.size() < Math.max(1, agents.size() / ONE_OF);
    }

    /** Keeps the agent, unless it is kept already. */
    private void keep(AgentEntry agent, Account.OfHolder account, long nowNanos) {
        byAgent.putIfAbsent(agent.id, new Kept(account, nowNanos, agent.free()));
    }

    /** The holder for whom the agent is kept; null if it is not. */
    private @Nullable Holder holder(String agent) {
        Kept kept = byAgent.get(agent);
        return kept == null ? null : kept.account.holder;
    }

    /** Whether the agent is kept for another holder that is sorted before this one. */
    boolean isKeptFrom(String agent, Account.OfHolder account) {
        Kept kept = byAgent.isEmpty() ? null : byAgent.get(agent);
        return kept != null
                && kept.account != account
                && kept.account.isWaiting()
                && Account.OfHolder.BY_SHARE.compare(kept.account, account) < 0;
    }

    /** Stops keeping the agent. If nothing was {@code started}, no other is kept for the holder for a while. */
    private void end(String agent, boolean started, long nowNanos) {
        Kept kept = byAgent.remove(agent);
        if (kept != null && !started) {
            pausedUntil.put(kept.account.holder, nowNanos + PAUSE_NANOS);
        }
        ended.accept(agent);
    }

    /** Allows keeping agents for the holder again. */
    void forget(Holder holder) {
        pausedUntil.remove(holder);
    }

    /** Stops keeping agents for too long or without success. */
    void expire(long nowNanos) {
        if (!byAgent.isEmpty()) {
            Map.copyOf(byAgent).forEach((id, one) -> {
                AgentEntry agent = agents.get(id);
                boolean waits = agent != null && one.account.isWaiting();
                if (agent != null && !one.most.contains(agent.free())) {
                    one.most = agent.free();
                    one.movedNanos = nowNanos;
                }
                if (!waits || one.untilNanos() <= nowNanos) {
                    end(id, !waits, nowNanos);
                }
            });
        }
    }

    /** When to call {@link #expire} next. */
    OptionalLong nextExpiry() {
        return byAgent.values().stream().mapToLong(Kept::untilNanos).min();
    }
}
