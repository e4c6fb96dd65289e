/**
 * Lets containers reach a cluster that listens only on loopback, as {@code slipway up} does, without root and without
 * a change to the machine's resolver. A gateway runs in a container on their network. It is their name server, has an
 * address that stands in for each one of the cluster, and passes queries and connections to the cluster's process.
 * The kernel carries connections from one container to another, by rules in the gateway's network namespace.
 */
@NullMarked
package io.slipway.agent.container.gateway;

import org.jspecify.annotations.NullMarked;
