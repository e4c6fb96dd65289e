package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance that fits into no offer, with the offers as they are after the plan. Immutable; descriptions are created
 * on request.
 */
public final class PlacementFailure {
    private final PlacementInput input;
    private final PendingInstance pending;
    private final Map<String, ValueCounts> valueCounts;
    private final List<Resources> left;
    private final List<@Nullable RejectReason> rules;

    PlacementFailure(
            PlacementInput input,
            PendingInstance pending,
            Map<String, ValueCounts> valueCounts,
            List<Resources> left,
            List<@Nullable RejectReason> rules) {
        this.input = input;
        this.pending = pending;
        this.valueCounts = valueCounts;
        this.left = left;
        this.rules = rules;
    }

    /** The first rule that an offer violates; null if the offer fits now, or is not for a role of the app. */
    public @Nullable RejectReason firstRule(int offer) {
        return rules.get(offer);
    }

    /** All rules that an offer violates; empty if it fits now. */
    public List<Rejection> rejections(int offer) {
        OfferCapacity offered = input.offers().get(offer);
        Matcher matcher = new Matcher(
                pending.requirements(),
                pending.dataLocation(),
                offered.with(left.get(offer)),
                valueCounts,
                input.keptFromOthers(offered.node().agentId(), pending),
                input.freePorts(offered.node().agentId(), 0));
        return matcher.match() instanceof Match.NoFit noFit ? noFit.rejections() : List.of();
    }
}
