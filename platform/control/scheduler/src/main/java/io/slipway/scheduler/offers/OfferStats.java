package io.slipway.scheduler.offers;

import io.slipway.marathonapi.QueueItem.Lack;
import io.slipway.marathonapi.QueueItem.OffersSummary;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.QueueItem.Rejects;
import io.slipway.marathonapi.QueueItem.UnusedOffer;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.placement.PlacementFailure;
import io.slipway.placement.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the offers that were considered for a waiting app, and why they were rejected. Immutable.
 *
 * @param since when the app started to wait
 * @param processed the number of offers considered
 * @param unused the number of offers that did not fit
 * @param lastUnusedAt when an offer last did not fit
 * @param lastUsedAt when an offer was last used
 * @param declined for each rule, the number of offers that it was the first to reject
 * @param last the latest rejection for each agent
 */
public record OfferStats(
        Instant since,
        int processed,
        int unused,
        @Nullable Instant lastUnusedAt,
        @Nullable Instant lastUsedAt,
        Map<RejectReason, Integer> declined,
        Map<AgentId, Refusal> last) {
    /** The maximum number of agents in {@code last}. */
    private static final int AGENTS_MAX = 200;

    /** Why an offer was rejected. The explanation is built when it is first read. Thread-safe. */
    public static final class Refusal {
        private final Offer offer;
        private final int position;
        private final PlacementFailure refused;
        private final RejectReason first;
        private final Instant at;
        private volatile @Nullable List<Rejection> rejections;

        /**
         * @param offer the offer
         * @param position its position among the considered offers
         * @param refused the instance that it did not fit
         * @param first the first rule that rejected it
         * @param at when it was rejected
         */
        Refusal(Offer offer, int position, PlacementFailure refused, RejectReason first, Instant at) {
            this.offer = offer;
            this.position = position;
            this.refused = refused;
            this.first = first;
            this.at = at;
        }

        private Refusal explainedBy(Headroom room) {
            if (room.quotas().getOrDefault(offer.role(), Map.of()).isEmpty()) {
                return this;
            }
            List<Rejection> all = rejections().stream()
                    .map(one -> one.explainedBy(room, offer))
                    .toList();
            Refusal explained = new Refusal(
                    offer,
                    position,
                    refused,
                    all.stream()
                            .map(Rejection::rule)
                            .min(Comparator.naturalOrder())
                            .orElse(first),
                    at);
            explained.rejections = all;
            return explained;
        }

        /** The agent of the offer. */
        public AgentId agentId() {
            return offer.agentId();
        }

        /** When the offer was rejected. */
        public Instant at() {
            return at;
        }

        /** All rules that rejected it. */
        public List<Rejection> rejections() {
            List<Rejection> all = rejections;
            if (all == null) {
                all = refused.rejections(position);
                rejections = all;
            }
            return all;
        }
    }

    /** The statistics of an app that starts to wait. */
    public static OfferStats begin(Instant now) {
        return new OfferStats(now, 0, 0, null, null, Map.of(), Map.of());
    }

    /** Counts {@code offer} as used. */
    public OfferStats used(Offer offer, Instant now) {
        Map<AgentId, Refusal> others = last;
        if (last.containsKey(offer.agentId())) {
            others = new TreeMap<>(last);
            others.remove(offer.agentId());
        }
        return new OfferStats(since, processed + 1, unused, lastUnusedAt, now, declined, others);
    }

    /** Counts {@code offers} as considered without success. */
    public OfferStats refused(List<Offer> offers, PlacementFailure refused, Instant now) {
        Map<RejectReason, Integer> counts = new EnumMap<>(RejectReason.class);
        counts.putAll(declined);
        Map<AgentId, Refusal> all = new TreeMap<>(last);
        int more = 0;
        for (int position = 0; position < offers.size(); position++) {
            Offer offer = offers.get(position);
            RejectReason first = refused.firstRule(position);
            if (first == null) {
                continue; // for another role, or it fits now because another instance was placed elsewhere
            }
            more++;
            counts.merge(first, 1, Integer::sum);
            if (all.size() < AGENTS_MAX || all.containsKey(offer.agentId())) {
                all.put(offer.agentId(), new Refusal(offer, position, refused, first, now));
            }
        }
        return new OfferStats(since, processed + more, unused + more, now, lastUsedAt, counts, all);
    }

    /** Returns a copy whose latest rejections name quotas where these are the cause. */
    public OfferStats explainedBy(Headroom room) {
        Map<AgentId, Refusal> all = new TreeMap<>(last);
        all.replaceAll((agent, refusal) -> refusal.explainedBy(room));
        return new OfferStats(since, processed, unused, lastUnusedAt, lastUsedAt, declined, all);
    }

    /** The summary for the API. */
    public OffersSummary summary() {
        Map<RejectReason, Integer> latest = new EnumMap<>(RejectReason.class);
        last.values().forEach(refusal -> latest.merge(refusal.first, 1, Integer::sum));
        return new OffersSummary(
                processed, unused, lastUnusedAt, lastUsedAt, funnel(latest, last.size()), funnel(declined, processed));
    }

    /** Each rule only sees the offers that passed all rules before it. */
    private static List<Rejects> funnel(Map<RejectReason, Integer> counts, int processed) {
        List<Rejects> funnel = new ArrayList<>();
        int left = processed;
        for (RejectReason rule : RejectReason.values()) {
            int refused = counts.getOrDefault(rule, 0);
            if (refused > 0 || rule != RejectReason.InsufficientQuota) {
                funnel.add(new Rejects(rule, refused, left));
            }
            left -= refused;
        }
        return funnel;
    }

    /** The latest rejection for each agent, in the form of the API. */
    public List<UnusedOffer> unusedOffers() {
        return last.values().stream()
                .map(refusal -> new UnusedOffer(
                        refusal.offer.id().value(),
                        refusal.offer.agentId().value(),
                        refusal.offer.hostname(),
                        refusal.rejections().stream()
                                .map(Rejection::rule)
                                .distinct()
                                .toList(),
                        refusal.at,
                        refusal.rejections().stream()
                                .map(each -> new Lack(each.subject(), each.wanted(), each.offered()))
                                .toList()))
                .toList();
    }

    /** The latest rejection for each agent. */
    public Collection<Refusal> refusals() {
        return last.values();
    }
}
