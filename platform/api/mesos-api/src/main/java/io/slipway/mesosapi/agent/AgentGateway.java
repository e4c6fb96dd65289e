package io.slipway.mesosapi.agent;

/** Connects an agent with the leading master. Thread-safe; no method blocks. */
public interface AgentGateway {
    /** Opens a session. The agent must send {@link FromAgent.Register} first; the listener must not block. */
    Session open(Listener listener);

    /** Receives the messages of a session. */
    interface Listener {
        /** The next message from the master. */
        void onMessage(ToAgent message);

        /** The session has ended; open another one. */
        void onClosed(String reason);
    }

    /** An open session. */
    interface Session extends AutoCloseable {
        /** Sends a message. Messages arrive in order. They are lost without an error once the session has ended. */
        void send(FromAgent message);

        /** Runs {@code then} when the master has shown that it still gets messages; never if the session ends first. */
        default void confirm(Runnable then) {
            then.run();
        }

        @Override
        void close();
    }
}
