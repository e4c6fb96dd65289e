package io.slipway.agent.container.gateway;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What a gateway offers to containers. Thread-safe; blocks. */
public interface ClusterAccess {
    /**
     * The response to a DNS query.
     *
     * @param replacement the address that the client gets for one of the cluster
     */
    byte[] respond(byte[] query, boolean tcp, UnaryOperator<String> replacement);

    /** The ports that serve now. Containers reach no other port of the machine. */
    Set<Destination> destinations();

    /** Where this process connects for a destination; empty if that does not serve. */
    Optional<InetSocketAddress> target(Destination destination);
}
