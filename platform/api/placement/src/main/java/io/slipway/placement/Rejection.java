package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.Map;
import java.util.Set;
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

    static final String POOL = "node pool";

    private static final Map<String, String> UNITS = Map.of(
            Resources.CPUS,
            " CPUs",
            Resources.MEM,
            " MiB of memory",
            Resources.DISK,
            " MiB of disk",
            Resources.GPUS,
            " GPUs");
    private static final Set<RejectReason> OF_AMOUNTS = Set.of(
            RejectReason.InsufficientCpus,
            RejectReason.InsufficientMemory,
            RejectReason.InsufficientDisk,
            RejectReason.InsufficientGpus);

    /** An offer has only what quotas allow. If that is why it was too small, this blames them instead of the agent. */
    public Rejection explainedBy(Headroom room, Offer offer) {
        Long allowed = room.quotas().getOrDefault(offer.role(), Map.of()).get(subject);
        if (allowed == null || !OF_AMOUNTS.contains(rule)) {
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
                overQuota(offer.role(), subject, allowed, needed));
    }

    /** The sentence for a task that needs more than quotas allow, both in thousandths. */
    static String overQuota(String role, String resource, long allowed, long needed) {
        String cause = role.equals(Resources.UNRESERVED)
                ? "the guarantees of other roles leave "
                : "the quota of " + role + " allows ";
        return cause + new Value.Scalar(allowed) + UNITS.getOrDefault(Revocable.plainName(resource), " " + resource)
                + (Revocable.is(resource) ? " more to be borrowed" : " more") + ", but a task needs "
                + new Value.Scalar(needed) + "; see 'slipway quota list'";
    }

    /** Returns whether pools keep the workload from the agent. */
    public boolean isOfPool() {
        return subject.equals(POOL);
    }
}
