package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Connects a framework with the leading master: directly within a process, or through the HTTP scheduler API.
 * Thread-safe; no method blocks.
 */
public interface SchedulerGateway {
    /**
     * Subscribes a framework. Events arrive one after the other, {@link Event.Subscribed} first; the listener must not
     * block.
     *
     * @param framework has the id of an earlier subscription to replace it, or none for a new framework
     * @param suppressedRoles roles that get no offers until revived
     */
    Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener listener);

    /** The host with which each agent last registered. At most one second old. Empty if it is not known. */
    default Map<AgentId, String> agentHosts() {
        return Map.of();
    }

    /**
     * Why a subscribed framework gets no offers, or too few, at present: by role, as messages such as {@code 3 agents
     * are offered to framework hoard, for 49 s}. Contains only restricted roles. At most one second old.
     */
    default Map<String, Withheld> waitReasons(FrameworkId framework) {
        return Map.of();
    }

    /** @param byLimit whether the role has reached a limit of its own quota */
    record Withheld(String message, boolean byLimit) {}

    /**
     * The agents that are not offered to any framework at present, and why, such as {@code agent node-2 is draining by
     * an operator}. At most one second old. Empty until this is known, or if the master does not support it.
     */
    default Optional<Map<AgentId, String>> agentsNotOffered() {
        return Optional.empty();
    }

    /** The hosts of the agents with resources that are reserved for public apps, sorted. At most one second old. */
    default List<String> publicHosts() {
        return List.of();
    }

    /** What tasks could get in addition. At most one second old. Empty if the master does not support it. */
    default Optional<Headroom> headroom() {
        return Optional.empty();
    }

    /** Asks for all agents. The receiver must not block. A master that does not lead or support it does not answer. */
    default void fleet(Consumer<Fleet> receiver) {}

    /**
     * Asks on which agents preemption would make room for one task now. It answers as {@link #fleet} does.
     *
     * @param leaving for each agent in question, what the task's predecessor frees there
     */
    default void preemptable(Demand demand, Map<AgentId, Resources> leaving, Consumer<Set<AgentId>> receiver) {}

    /** Receives the events of a subscription. */
    interface Listener {
        /** The next event. */
        void onEvent(Event event);

        /**
         * The subscription has ended: the master or the connection was lost, or another subscription replaced it. Over
         * a network, this is also called after five heartbeat intervals without any event.
         */
        void onClosed(String reason);

        /**
         * Whether this is a scheduler in the master's own process. The master trusts it to keep to the allowance of
         * each {@link OfferRound}, and to move the tasks that it keeps off drained agents.
         */
        default boolean isBuiltIn() {
            return false;
        }
    }

    /** An active subscription. */
    interface Subscription extends AutoCloseable {
        /** Sends a call. Calls arrive in order. They are lost without an error once the subscription is closed. */
        void call(Call call);

        /** Disconnects; the framework's tasks continue for its failover timeout. */
        @Override
        void close();
    }
}
