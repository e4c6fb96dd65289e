package io.slipway.mesosapi;

/** Asks a framework to give up its resources on an agent before maintenance. Its answer only informs operators. */
public record InverseOffer(OfferId id, FrameworkId frameworkId, AgentId agentId, Unavailability unavailability) {}
