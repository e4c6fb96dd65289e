package io.slipway.problems;

import java.util.List;

/**
 * What is known about an app besides its instances.
 *
 * @param outage which of its routes has had no working backend for a while; empty if none
 * @param reached whether all load balancers that route it say that it works, and there is one
 * @param updating whether a deployment changes it, and it had instances before
 * @param drainedNode the node whose drain explains why it lacks instances; empty if there is none
 * @param nodes the silent nodes of its instances, and those with the data of its waiting instances
 */
record Circumstances(String outage, boolean reached, boolean updating, String drainedNode, List<String> nodes) {}
