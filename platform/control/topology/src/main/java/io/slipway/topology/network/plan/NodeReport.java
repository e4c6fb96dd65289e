package io.slipway.topology.network.plan;

import io.slipway.runtime.text.Cidr;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an agent tells the leader.
 *
 * @param version that of the plan that is in effect
 * @param subnet the one that it has
 * @param mtu that of the device with its address
 * @param containers how many of its tasks have an address
 * @param obstacles why it cannot have the network that was asked about
 * @param faults what does not work now
 * @param silent for each host or address that it was to try and does not reach, the reason
 */
public record NodeReport(
        String version,
        String key,
        Optional<Cidr> subnet,
        int mtu,
        int containers,
        List<String> obstacles,
        List<String> faults,
        Map<String, String> silent,
        List<Refusal> refusals) {
    /** Where an agent answers a {@link Question}. */
    public static final String PATH = "/net/v1/network/node";

    /**
     * What the leader asks.
     *
     * @param address the agent's, as the leader knows it
     * @param peers the hosts to which it sends packets through the tunnel
     * @param servers addresses with ports, to which it connects
     * @param refusals whether it lists those
     */
    public record Question(
            NetworkSettings settings, String address, List<String> peers, List<String> servers, boolean refusals) {}

    /**
     * Packets that the filter has refused, or would have. A destination on another node means a connection that was
     * open before, which only the leader can judge.
     *
     * @param path of the task with that port; empty if none of this agent has declared it
     */
    public record Refusal(
            int sender, String source, String destination, String protocol, int port, String path, Instant last) {}
}
