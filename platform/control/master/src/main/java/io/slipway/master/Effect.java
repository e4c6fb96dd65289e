package io.slipway.master;

import io.slipway.master.view.Change;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.Event;
import java.util.List;

/** An action of the master that is performed once its decision is durable. Dropped if the connection has ended. */
sealed interface Effect {
    /** The number of the connection; unused by {@link Note}. */
    long connection();

    /** Sends an event to a framework. */
    record ToFramework(long connection, Event event) implements Effect {}

    /** Sends a message to an agent. */
    record ToAgent(long connection, io.slipway.mesosapi.agent.ToAgent message) implements Effect {}

    /**
     * Writes an entry to the event log.
     *
     * @param fields alternating names and values
     */
    record Note(String kind, List<String> fields) implements Effect {
        /** Copies the list. */
        public Note {
            fields = List.copyOf(fields);
        }

        @Override
        public long connection() {
            return -1;
        }
    }

    /** Closes a connection. */
    record Close(long connection, String reason) implements Effect {}

    /** A new subscriber of the operator API gets the state, and later all changes. */
    record Watch(Change.Listener listener, MasterView state) implements Effect {
        @Override
        public long connection() {
            return -1;
        }
    }

    /** For all subscribers of the operator API. */
    record Changed(Change change) implements Effect {
        @Override
        public long connection() {
            return -1;
        }
    }
}
