package io.slipway.master.offers;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The recently accepted offers. An offer can be accepted once, so its id shows whether a call is a repetition, which
 * has no effect. Owned by the master's loop.
 */
public final class UsedOffers {
    private static final int REMEMBERED_MAX = 20_000;

    private final Map<OfferId, Use> uses = new Recent();

    private record Use(FrameworkId framework, List<OfferId> together, Set<TaskId> tasks) {}

    /** Stores that a framework accepted these offers together to launch these tasks. */
    public void add(FrameworkId framework, Collection<OfferId> offers, Collection<TaskId> tasks) {
        Use use = new Use(framework, List.copyOf(offers), Set.copyOf(tasks));
        offers.forEach(offer -> uses.put(offer, use));
    }

    /** Whether a framework has already made exactly this call. */
    public boolean isRepeated(FrameworkId framework, Collection<OfferId> offers, Collection<TaskId> tasks) {
        if (offers.isEmpty() || !uses.keySet().containsAll(offers)) {
            return false;
        }
        Use asked = new Use(framework, List.copyOf(offers), Set.copyOf(tasks));
        return offers.stream().allMatch(offer -> asked.equals(uses.get(offer)));
    }

    private static final class Recent extends LinkedHashMap<OfferId, Use> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<OfferId, Use> eldest) {
            return size() > REMEMBERED_MAX;
        }
    }
}
