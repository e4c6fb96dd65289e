package io.slipway.allocator;

import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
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

    /** Whether another agent may be kept for the holder: it has none, need not wait, and the limit is not reached. */
    boolean canKeep(Account.OfHolder account, int agents, long nowNanos) {
        boolean paused = pausedUntil.getOrDefault(account.holder, Long.MIN_VALUE) > nowNanos;
        boolean has = byAgent.values().stream().anyMatch(kept -> kept.account == account);
        return !paused && !has && byAgent.size() < Math.max(1, agents / ONE_OF);
    }

    /** Keeps the agent, unless it is kept already. */
    void keep(AgentEntry agent, Account.OfHolder account, long nowNanos) {
        byAgent.putIfAbsent(agent.id, new Kept(account, nowNanos, agent.free()));
    }

    /** The agents that are kept. */
    Set<String> agents() {
        return byAgent.keySet();
    }

    /** The holder for whom the agent is kept; null if it is not. */
    @Nullable
    Holder holder(String agent) {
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
    void end(String agent, boolean started, long nowNanos) {
        Kept kept = byAgent.remove(agent);
        if (kept != null && !started) {
            pausedUntil.put(kept.account.holder, nowNanos + PAUSE_NANOS);
        }
    }

    /** Allows keeping agents for the holder again. */
    void forget(Holder holder) {
        pausedUntil.remove(holder);
    }

    /** Stops keeping agents for too long or without success, and passes their ids to {@code ended}. */
    void expire(Map<String, AgentEntry> agents, long nowNanos, Consumer<String> ended) {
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
                    ended.accept(id);
                }
            });
        }
    }

    /** When to call {@link #expire} next. */
    OptionalLong nextExpiry() {
        return byAgent.values().stream().mapToLong(Kept::untilNanos).min();
    }
}
