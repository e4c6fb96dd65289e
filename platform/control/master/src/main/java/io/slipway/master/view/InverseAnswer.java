package io.slipway.master.view;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a framework has said about the maintenance of an agent.
 *
 * @param accepted null until it answers
 * @param at when it answered, or else when it was asked
 */
public record InverseAnswer(
        FrameworkId framework, AgentId agent, @Nullable Boolean accepted, Instant at) {}
