package io.slipway.allocator;

import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.HashSet;
import java.util.Set;

/** Adds what agents lend to the offers for frameworks that borrow. Costs nothing while none of these waits. */
final class Loans {
    private final AllocatorConfig config;
    private final Quotas quotas;
    private final Set<Holder> waiting = new HashSet<>();

    Loans(AllocatorConfig config, Quotas quotas) {
        this.config = config;
        this.quotas = quotas;
    }

    /** Sets whether the holder accepts offers of revocable resources. */
    void setWaiting(Holder holder, boolean waits) {
        if (waits) {
            waiting.add(holder);
        } else {
            waiting.remove(holder);
        }
    }

    boolean isWaiting(Holder holder) {
        return !waiting.isEmpty() && waiting.contains(holder);
    }

    /** Whether the agent has something to lend, and somebody waits for that. */
    boolean arePossible(AgentEntry agent) {
        return !waiting.isEmpty() && isEnough(agent.unlent());
    }

    /** Whether the holder could run a borrower on these resources. */
    boolean areIn(Resources offered, Holder holder) {
        return isWaiting(holder) && isEnough(offered);
    }

    /** The ordinary resources for a holder, and what it can borrow. */
    Resources addTo(Resources ordinary, AgentEntry agent, Holder holder) {
        if (!areIn(agent.unlent(), holder)) {
            return ordinary;
        }
        if (quotas.isNone()) {
            return ordinary.plus(agent.unlent());
        }
        // Quotas that leave no CPUs to book withhold ports and disk too, which a borrower needs.
        Resources withheld = agent.free()
                .filter(one -> one.isOpen()
                        && !Revocable.is(Revocable.name(one.name()))
                        && ordinary.entries().stream()
                                .noneMatch(has -> has.name().equals(one.name())));
        Resources more = quotas.cutForBorrowing(holder.role(), withheld.plus(agent.unlent()));
        return isEnough(more) ? ordinary.plus(more) : ordinary;
    }

    private boolean isEnough(Resources resources) {
        return resources.milli(Revocable.CPUS) >= config.minCpusMilli()
                && resources.milli(Revocable.MEM) >= config.minMemMilli();
    }
}
