package io.slipway.master.offers;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The open offers, oldest first, and by agent. Owned by the master's loop. */
public final class OfferTable {
    private final LinkedHashMap<OfferId, OpenOffer> open = new LinkedHashMap<>();
    private final Map<AgentId, Set<OfferId>> byAgent = new HashMap<>();

    private Consumer<Offer> ended = offer -> {};

    /** Calls the listener for each offer that is removed. */
    public void onEnd(Consumer<Offer> listener) {
        ended = listener;
    }

    public void add(OpenOffer offer) {
        open.put(offer.offer().id(), offer);
        byAgent.computeIfAbsent(offer.offer().agentId(), unused -> new LinkedHashSet<>(2))
                .add(offer.offer().id());
    }

    /** Removes and returns the offer with this id if {@code framework} holds it. */
    public @Nullable OpenOffer take(OfferId id, FrameworkId framework) {
        OpenOffer offer = open.get(id);
        if (offer == null || !offer.offer().frameworkId().equals(framework)) {
            return null;
        }
        remove(offer);
        return offer;
    }

    /** The offers of an agent. */
    public List<OpenOffer> of(AgentId agent) {
        List<OpenOffer> all = new ArrayList<>();
        byAgent.getOrDefault(agent, Set.of()).forEach(id -> all.add(Objects.requireNonNull(open.get(id))));
        return all;
    }

    /** Removes and returns the offers of an agent. */
    public List<OpenOffer> takeOf(AgentId agent) {
        List<OpenOffer> taken = of(agent);
        taken.forEach(this::remove);
        return taken;
    }

    /** Removes and returns the offers that a framework holds. */
    public List<OpenOffer> takeOf(FrameworkId framework) {
        List<OpenOffer> taken = open.values().stream()
                .filter(offer -> offer.offer().frameworkId().equals(framework))
                .toList();
        taken.forEach(this::remove);
        return taken;
    }

    /** The offers made at or before {@code nanos}, oldest first. */
    public List<OpenOffer> madeUntil(long nanos) {
        return open.values().stream()
                .takeWhile(offer -> offer.madeNanos() <= nanos)
                .toList();
    }

    /** All offers, oldest first. */
    public Collection<OpenOffer> all() {
        return Collections.unmodifiableCollection(open.values());
    }

    private void remove(OpenOffer offer) {
        open.remove(offer.offer().id());
        ended.accept(offer.offer());
        byAgent.computeIfPresent(offer.offer().agentId(), (agent, ids) -> {
            ids.remove(offer.offer().id());
            return ids.isEmpty() ? null : ids;
        });
    }
}
