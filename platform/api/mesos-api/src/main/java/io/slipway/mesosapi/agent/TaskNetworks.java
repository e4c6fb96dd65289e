package io.slipway.mesosapi.agent;

import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskStatus;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Gives the tasks of an agent their addresses and their place in its packet filter. The default methods are those of an
 * agent without the container network. Thread-safe; no method blocks.
 */
public interface TaskNetworks {
    /** Leaves all tasks as they are. */
    TaskNetworks NONE = new TaskNetworks() {};
    /** The label of a status update with the task's address on the container network. Only the agent sets it. */
    String ADDRESS_LABEL = TaskStatus.ADDRESS_LABEL;
    /** The name of the engine's network. */
    String NETWORK = "slipway";
    /** The name of that network's bridge. */
    String BRIDGE = "br-slipway";

    /** An address for a container, in the subnet of its agent. */
    record Lease(String address, String subnet, int mtu) {}

    /** Returns whether a task that asks for this network of the engine gets the container network. */
    static boolean replaces(String network) {
        return network.matches("bridge|default|dcos|" + NETWORK);
    }

    /**
     * Prepares for a task that is about to start. The future fails with a message for users if it must not start.
     *
     * @param namespace the same for all tasks that share one address
     */
    default CompletableFuture<Void> admit(ContainerId id, TaskInfo task, String namespace) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Notes a task that was started or recovered.
     *
     * @param address its own; empty on the host's network
     * @param pid one of its processes; 0 if none is known
     */
    default void running(ContainerId id, TaskInfo task, String namespace, String address, long pid) {}

    /** Notes that all tasks of the agent's earlier process were reported as running. */
    default void recovered() {}

    /** Forgets a task that has ended for good. */
    default void ended(ContainerId id) {}

    /** Returns the address of a task on the container network. */
    default Optional<Lease> lease(ContainerId id) {
        return Optional.empty();
    }

    /** Returns whether teams are closed, and a task may listen at this address. */
    default boolean guards(InetSocketAddress address) {
        return false;
    }

    /** Returns why the agent should get no tasks now. */
    default Optional<String> fault() {
        return Optional.empty();
    }
}
