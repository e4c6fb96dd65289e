package io.slipway.marathonapi;

import io.slipway.resources.Resources;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An app or pod with instances that wait for a launch, and the reasons.
 *
 * @param app the app or pod
 * @param count number of waiting instances
 * @param timeLeft remaining delay after failures; zero if there is none
 * @param overdue whether it waits for a suitable offer, and not for the end of a delay
 * @param since when it was added to the queue
 * @param summary results of the offers so far
 * @param lastUnusedOffers the last unsuitable offers
 * @param waitReasons the reasons; an extension of Slipway
 */
public record QueueItem(
        RunSpec app,
        int count,
        Duration timeLeft,
        boolean overdue,
        Instant since,
        OffersSummary summary,
        List<UnusedOffer> lastUnusedOffers,
        List<WaitReason> waitReasons) {
    /** Copies the lists. */
    public QueueItem {
        lastUnusedOffers = List.copyOf(lastUnusedOffers);
        waitReasons = List.copyOf(waitReasons);
    }

    /** The sentences of its reasons. */
    public List<String> reasonsInWords() {
        return WaitReason.messages(waitReasons);
    }

    /**
     * Statistics about offers.
     *
     * @param processedOffersCount offers since {@code since}
     * @param unusedOffersCount unsuitable offers
     * @param rejectSummaryLastOffers results for the last offer of each agent, in the order of the rules
     * @param rejectSummaryLaunchAttempt results for all offers since {@code since}
     */
    public record OffersSummary(
            int processedOffersCount,
            int unusedOffersCount,
            @Nullable Instant lastUnusedOfferAt,
            @Nullable Instant lastUsedOfferAt,
            List<Rejects> rejectSummaryLastOffers,
            List<Rejects> rejectSummaryLaunchAttempt) {
        /** Copies the lists. */
        public OffersSummary {
            rejectSummaryLastOffers = List.copyOf(rejectSummaryLastOffers);
            rejectSummaryLaunchAttempt = List.copyOf(rejectSummaryLaunchAttempt);
        }
    }

    /**
     * The result of one rule.
     *
     * @param reason the rule
     * @param declined number of offers that it declined
     * @param processed number of offers that passed the rules before it
     */
    public record Rejects(RejectReason reason, int declined, int processed) {}

    /** The rules in the order in which they are checked, with the names of the API. */
    public enum RejectReason {
        UnfulfilledRole,
        UnfulfilledConstraint,
        NoCorrespondingReservationFound,
        AgentMaintenance,
        /** Not in Marathon: the agent has more, but quotas do not allow the role enough. */
        InsufficientQuota,
        InsufficientCpus,
        InsufficientMemory,
        InsufficientDisk,
        InsufficientGpus,
        InsufficientPorts,
        DeclinedScarceResources;

        /** Its code among the reasons for waiting. Without a role, only the guarantees of others are a quota. */
        public WaitCode code(String role) {
            return switch (this) {
                case UnfulfilledRole -> WaitCode.ROLE;
                case UnfulfilledConstraint -> WaitCode.CONSTRAINT;
                case NoCorrespondingReservationFound -> WaitCode.RESERVATION;
                case AgentMaintenance -> WaitCode.AGENT_CLOSED;
                case InsufficientQuota -> role.equals(Resources.UNRESERVED) ? WaitCode.OFFERS_WITHHELD : WaitCode.QUOTA;
                case InsufficientCpus -> WaitCode.CPUS;
                case InsufficientMemory -> WaitCode.MEMORY;
                case InsufficientDisk -> WaitCode.DISK;
                case InsufficientGpus -> WaitCode.GPUS;
                case InsufficientPorts -> WaitCode.PORTS;
                case DeclinedScarceResources -> WaitCode.SCARCE_RESOURCES;
            };
        }
    }

    /**
     * An unsuitable offer.
     *
     * @param agentId id of its agent
     * @param hostname host of its agent
     * @param reasons the rules that declined it
     * @param timestamp when it was declined
     * @param lacks what was wanted and offered; an extension of Slipway
     */
    public record UnusedOffer(
            String offerId,
            String agentId,
            String hostname,
            List<RejectReason> reasons,
            Instant timestamp,
            List<Lack> lacks) {
        /** Copies the lists. */
        public UnusedOffer {
            reasons = List.copyOf(reasons);
            lacks = List.copyOf(lacks);
        }
    }

    /**
     * What an offer lacks.
     *
     * @param what a resource, a field of a constraint, or a port
     * @param wanted what the app needs
     * @param offered what there was
     */
    public record Lack(String what, String wanted, String offered) {}
}
