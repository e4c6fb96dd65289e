package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.mesosapi.AgentId;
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
        String sentence) {}
