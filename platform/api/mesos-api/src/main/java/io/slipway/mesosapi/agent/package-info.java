/**
 * The protocol between a master and its agents: what is internal in Mesos ({@code messages.proto}), as records, and the
 * gateway for agents. Agents open the session, so they need no reachable port.
 */
@NullMarked
package io.slipway.mesosapi.agent;

import org.jspecify.annotations.NullMarked;
