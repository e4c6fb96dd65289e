package io.slipway.agent.container.gateway;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What a gateway offers to containers. Thread-safe; blocks. */
public interface ClusterAccess {
    /**
     * The response to a DNS query.
     *
     * @param domain of the client's group; may be empty. Names outside the group and the cluster are refused
     * @param replacement the address that the client gets for one of the cluster
     */
    byte[] respond(byte[] query, boolean tcp, String domain, UnaryOperator<String> replacement);

    /** The short names that have virtual IPs, with their addresses. */
    Map<ShortName, String> names();

    /** The backends that are containers on the gateway's network, with weights; 0 if one gets no new connections. */
    Map<Forward, Integer> forwards();

    /** The ports that serve now. Containers reach no other port of the machine. */
    Set<Destination> destinations();

    /** Where this process connects for a destination; empty if that does not serve. */
    Optional<InetSocketAddress> target(Destination destination);
}
