package io.slipway.allocator;

import io.slipway.resources.Resources;

/**
 * Resources of an agent to offer to a framework. They are already allocated to it.
 *
 * @param holder the framework and role that get the offer
 * @param agent the agent's id
 * @param resources not empty; each keeps its reservation
 */
public record Grant(Holder holder, String agent, Resources resources) {}
