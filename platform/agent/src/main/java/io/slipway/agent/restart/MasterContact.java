package io.slipway.agent.restart;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/** Whether an agent has a master. Owner: the agent's loop. */
public final class MasterContact {
    /** Longer than a change of the leader takes. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Clock clock;
    private final Consumer<Runnable> confirmation;
    private boolean connected;
    private long lostNanos;

    /** @param confirmation runs its argument when the session's master has answered a new message, else never */
    public MasterContact(Clock clock, Consumer<Runnable> confirmation) {
        this.clock = clock;
        this.confirmation = confirmation;
        this.lostNanos = clock.nanoTime();
    }

    /** A session has started. */
    public void connected() {
        connected = true;
    }

    /** The session has ended. */
    public void disconnected() {
        connected = false;
        lostNanos = clock.nanoTime();
    }

    /** Whether there is a session. */
    public boolean isConnected() {
        return connected;
    }

    boolean isAlone() {
        return !connected && clock.nanoTime() - lostNanos >= PATIENCE.toNanos();
    }

    /** A session proves nothing by itself: masters that hang or lose power break no connection. */
    void ifAnswering(Runnable then) {
        if (connected) {
            confirmation.accept(then);
        }
    }
}
