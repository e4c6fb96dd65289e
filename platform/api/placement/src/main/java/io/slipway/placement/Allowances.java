package io.slipway.placement;

import io.slipway.mesosapi.OfferRound;
import io.slipway.resources.Allowance;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.Map;

/** Charges launches to the quota of their {@link OfferRound}. Not thread-safe. */
public final class Allowances {
    private final Map<Long, Allowance> left = new HashMap<>();

    /** The part of {@code free} that the round still allows. */
    public Resources cut(OfferRound round, Resources free) {
        return round.allowance().isAny() ? free : left(round).cut(free);
    }

    /** Counts resources of one of the round's offers as used. */
    public void charge(OfferRound round, Resources used) {
        if (!round.allowance().isAny()) {
            left.put(round.number(), left(round).charged(used, 1));
        }
    }

    private Allowance left(OfferRound round) {
        return left.getOrDefault(round.number(), round.allowance());
    }
}
