package io.slipway.topology.network.kernel;

import io.slipway.topology.network.plan.Tenant;

/**
 * A task on this agent.
 *
 * @param address its own, on any network of the engine; empty without one
 * @param cgroup the path of its own cgroup of version 2, as nft takes it; empty if it is not needed or not known
 */
public record Resident(Tenant tenant, String address, String cgroup) {}
