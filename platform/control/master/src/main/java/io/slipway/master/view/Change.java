package io.slipway.master.view;

import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkInfo;

/** What a subscriber of the operator API is told. */
public sealed interface Change {
    /** The first of a subscription: the state to which the others are changes. */
    record Subscribed(MasterView state) implements Change {}

    /** The master has learnt of a task. */
    record TaskAdded(Task task) implements Change {}

    /** A task has a new status. */
    record TaskUpdated(Task task) implements Change {}

    /** An agent has registered, is reachable again, or has another address. */
    record AgentAdded(AgentView agent) implements Change {}

    /** An agent is unreachable or gone. */
    record AgentRemoved(AgentId id) implements Change {}

    /**
     * A framework is new, or has connected, disconnected or changed its description.
     *
     * @param framework without its tasks and offers
     */
    record FrameworkChanged(FrameworkView framework, boolean isNew) implements Change {}

    /** A framework has ended. */
    record FrameworkRemoved(FrameworkInfo info) implements Change {}

    /** Nothing has changed; the master still leads. */
    record Heartbeat() implements Change {}

    /** Gets the changes, on the master's loop. */
    interface Listener {
        /** Returns false if it wants no more. Must not block. */
        boolean onChange(Change change);

        /** This master no longer leads. */
        void onClosed();
    }
}
