package io.slipway.simulation.log;

import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The network between members. Messages can be lost, duplicated, delayed and reordered. Each direction can be cut
 * separately.
 */
public final class PeerNetwork {
    private final SimulatedTime time;
    private final Supplier<Duration> delay;
    private final BooleanSupplier loses;
    private final BooleanSupplier repeats;
    private final Set<Direction> cuts = new HashSet<>();

    private record Direction(int from, int to) {}

    /** @param delay returns the delay of the next message */
    public PeerNetwork(SimulatedTime time, Supplier<Duration> delay, BooleanSupplier loses, BooleanSupplier repeats) {
        this.time = time;
        this.delay = delay;
        this.loses = loses;
        this.repeats = repeats;
    }

    void send(int from, int to, Runnable delivery) {
        if (loses.getAsBoolean()) {
            return;
        }
        carry(new Direction(from, to), delivery);
        if (repeats.getAsBoolean()) {
            carry(new Direction(from, to), delivery);
        }
    }

    private void carry(Direction direction, Runnable delivery) {
        SimulatedTime.Event unused = time.after(delay.get(), () -> {
            if (!cuts.contains(direction)) {
                delivery.run();
            }
        });
    }

    /** Cuts one direction, including messages in flight. */
    public void cut(int from, int to) {
        cuts.add(new Direction(from, to));
    }

    /** Repairs all directions. */
    public void repair() {
        cuts.clear();
    }
}
