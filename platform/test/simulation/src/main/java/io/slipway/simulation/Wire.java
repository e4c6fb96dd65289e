package io.slipway.simulation;

import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;

/** One direction of a connection: delivers messages in order with a delay, and loses them after a cut. */
final class Wire {
    private final SimulatedTime time;
    private final Faults faults;
    private long lastDueNanos;
    private boolean cut;
    private boolean losesInFlight;

    Wire(SimulatedTime time, Faults faults) {
        this.time = time;
        this.faults = faults;
    }

    /** Runs {@code delivery} after a delay and after all earlier ones. */
    void carry(Runnable delivery) {
        if (cut) {
            return;
        }
        long due = Math.max(lastDueNanos, time.nanoTime() + faults.delay().toNanos());
        lastDueNanos = due;
        SimulatedTime.Event unused = time.after(Duration.ofNanos(due - time.nanoTime()), () -> {
            if (!losesInFlight) {
                delivery.run();
            }
        });
    }

    /** Loses all further messages, and optionally those in flight. */
    void cut(boolean inFlightToo) {
        cut = true;
        losesInFlight |= inFlightToo;
    }
}
