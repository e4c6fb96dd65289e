package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.allocator.QuotaLedger;
import io.slipway.master.preemption.Need;
import io.slipway.master.preemption.Victim;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What keeps tasks from being preempted: how many their workloads can spare, and guarantees. Of one moment. */
final class Protections {
    private final QuotaLedger quotas;
    private final Map<FrameworkId, Call.PreemptionTerms> terms = new HashMap<>();
    private final Map<PreemptibleTasks.Workload, Integer> losses;

    Protections(State state, QuotaLedger quotas) {
        this.quotas = quotas;
        this.losses = state.preemptible.losses();
        state.frameworks.all().forEach(framework -> terms.put(framework.id(), framework.terms()));
    }

    /** Whether these may go together. */
    boolean allow(Need need, List<Victim> some) {
        return indispensable(some) == null && guaranteed(need, some) == null;
    }

    /** Counts a victim against what its workload can spare. */
    void lose(Victim victim) {
        losses.merge(workload(victim), victim.activity() == Victim.Activity.BUSY ? 1 : 0, Integer::sum);
    }

    /** One of a workload that cannot spare so many; null if all can. */
    @Nullable
    Victim indispensable(List<Victim> some) {
        Map<PreemptibleTasks.Workload, Integer> more = new HashMap<>();
        for (Victim victim : some) {
            Integer spare = Objects.requireNonNull(terms.get(victim.framework()))
                    .spare()
                    .get(victim.workload());
            if (spare != null
                    && victim.activity() == Victim.Activity.BUSY
                    && more.merge(workload(victim), 1, Integer::sum) + losses.getOrDefault(workload(victim), 0)
                            > spare) {
                return victim;
            }
        }
        return null;
    }

    private static PreemptibleTasks.Workload workload(Victim victim) {
        return new PreemptibleTasks.Workload(victim.framework(), victim.workload());
    }

    /** One of another role that would have less than its guarantee; null if none would. */
    @Nullable
    Victim guaranteed(Need need, List<Victim> some) {
        Map<String, Resources> lost = new HashMap<>();
        for (Victim victim : some) {
            if (quotas.hasGuarantee(victim.role())
                    && !need.sharesQuotaWith(victim)
                    && !quotas.canLose(
                            victim.role(),
                            lost.merge(Quota.owner(victim.role()), victim.resources(), Resources::plus))) {
                return victim;
            }
        }
        return null;
    }
}
