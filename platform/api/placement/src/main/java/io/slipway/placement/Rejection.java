package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A rule that an offer violates.
 *
 * @param rule the rule's name in the API
 * @param agentId the agent
 * @param hostname the agent's host name
 * @param subject what the rule is about: a resource, a field, a port
 * @param port the host port that is not free; null if the rule is about something else
 * @param wanted what was asked for
 * @param offered what there was
 * @param missing by how much it fell short; 0 where nothing can be counted
 * @param sentence all of it for people
 */
public record Rejection(
        RejectReason rule,
        AgentId agentId,
        String hostname,
        String subject,
        @Nullable Integer port,
        String wanted,
        String offered,
        double missing,
        String sentence) {

    private static final Map<RejectReason, String> UNITS = Map.of(
            RejectReason.InsufficientCpus,
            " CPUs",
            RejectReason.InsufficientMemory,
            " MiB of memory",
            RejectReason.InsufficientDisk,
            " MiB of disk",
            RejectReason.InsufficientGpus,
            " GPUs");

    /** An offer has only what quotas allow. If that is why it was too small, this blames them instead of the agent. */
    public Rejection explainedBy(Headroom room, Offer offer) {
        Long allowed = room.quotas().getOrDefault(offer.role(), Map.of()).get(subject);
        if (allowed == null || !UNITS.containsKey(rule)) {
            return this;
        }
        long claimed =
                offer.resources().filter(one -> one.traits().claim() != null).milli(subject);
        long needed = Value.Scalar.of(Double.parseDouble(wanted)).milli() - claimed;
        long free = room.agents()
                .getOrDefault(agentId, Resources.EMPTY)
                .filter(one -> one.traits().claim() == null)
                .milli(subject);
        if (needed <= allowed || (free <= allowed && !Revocable.is(subject))) {
            return this;
        }
        String cause = offer.role().equals(Resources.UNRESERVED)
                ? "the guarantees of other roles leave "
                : "the quota of " + offer.role() + " allows ";
        String left = new Value.Scalar(allowed).toString();
        return new Rejection(
                RejectReason.InsufficientQuota,
                agentId,
                hostname,
                subject,
                null,
                wanted,
                left,
                (needed - allowed) / 1000.0,
                cause + left + UNITS.get(rule) + (Revocable.is(subject) ? " more to be borrowed" : " more")
                        + ", but a task needs " + new Value.Scalar(needed) + "; see 'slipway quota list'");
    }
}
