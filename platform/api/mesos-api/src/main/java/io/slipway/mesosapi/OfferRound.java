package io.slipway.mesosapi;

import io.slipway.resources.Allowance;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.List;

/**
 * What the offers have in common that a {@linkplain SchedulerGateway.Listener#isBuiltIn built-in scheduler} gets for
 * one role at one moment. It has no form in the HTTP API.
 *
 * @param number differs for each round of a master
 * @param allowance how much may be launched on these offers together, which quotas have not cut
 * @param elsewhere some agents with room that a later round is likely to offer
 * @param pools the scheduler has to obey them, because only it knows which instances return to their data
 */
public record OfferRound(long number, Allowance allowance, List<Spare> elsewhere, Pools pools) {
    /** That of other offers. They are within quotas. */
    public static final OfferRound NONE = within(Pools.NONE);

    /** Returns the terms of an offer that only pools restrict. */
    public static OfferRound within(Pools pools) {
        return new OfferRound(0, Allowance.ANY, List.of(), pools);
    }

    /** Resources that no task uses. They are offered to others, or the scheduler has declined them earlier. */
    public record Spare(AgentId agent, String hostname, Attributes attributes, Resources resources) {}
}
