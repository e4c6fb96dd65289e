package io.slipway.simulation;

import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection from a client (an agent or a framework) to a master.
 *
 * @param <M> the master's end, which gets the client's messages
 */
final class Connection<M extends AutoCloseable> {
    private static final Duration FIVE_HEARTBEATS = Duration.ofSeconds(75);

    private final SimulatedTime time;
    private final Faults faults;
    private final Wire toMaster;
    private final Wire toClient;
    private final Consumer<String> clientClosed;
    private final boolean clientChecksHeartbeats;
    private @Nullable M end;
    private boolean clientGone;
    private boolean masterGone;

    /**
     * @param clientChecksHeartbeats whether the client detects a dead connection by missing heartbeats
     * @param clientClosed notifies the client that the connection was closed
     */
    Connection(SimulatedTime time, Faults faults, boolean clientChecksHeartbeats, Consumer<String> clientClosed) {
        this.time = time;
        this.faults = faults;
        this.toMaster = new Wire(time, faults);
        this.toClient = new Wire(time, faults);
        this.clientChecksHeartbeats = clientChecksHeartbeats;
        this.clientClosed = clientClosed;
    }

    /** Opens the master's end after a delay. {@code opener} returns null if there is no master. */
    void open(java.util.function.Supplier<@Nullable M> opener) {
        toMaster.carry(() -> {
            end = opener.get();
            if (end == null) {
                masterGone = true;
                toClient.carry(() -> notifyClient("connection refused"));
            }
        });
    }

    void toMaster(Consumer<M> message, boolean mayRepeat) {
        if (clientGone) {
            return;
        }
        Runnable delivery = () -> {
            if (end != null && !masterGone) {
                message.accept(end);
            }
        };
        toMaster.carry(delivery);
        if (mayRepeat && faults.repeats()) {
            toMaster.carry(delivery);
        }
    }

    void toClient(Runnable message, boolean mayRepeat) {
        if (masterGone) {
            return;
        }
        Runnable delivery = () -> {
            if (!clientGone) {
                message.run();
            }
        };
        toClient.carry(delivery);
        if (mayRepeat && faults.repeats()) {
            toClient.carry(delivery);
        }
    }

    /** The client closes. The master is notified after earlier messages. */
    void closedByClient() {
        clientGone = true;
        toMaster.carry(this::closeMasterEnd);
    }

    /** The master closes the connection. */
    void closedByMaster(String reason) {
        toClient.carry(() -> notifyClient(reason));
        masterGone = true;
    }

    /**
     * The connection is interrupted. Each side may be notified after a delay. Frameworks always notice by missing
     * heartbeats, agents and the master by pings.
     */
    void interrupt() {
        toMaster.cut(faults.chance(0.5));
        toClient.cut(faults.chance(0.5));
        if (faults.chance(0.7)) {
            SimulatedTime.Event unused = time.after(faults.between(1, 3_000), () -> notifyClient("connection lost"));
        } else if (clientChecksHeartbeats) {
            SimulatedTime.Event unused = time.after(FIVE_HEARTBEATS, () -> notifyClient("no heartbeat"));
        }
        if (faults.chance(0.7)) {
            SimulatedTime.Event unused = time.after(faults.between(1, 3_000), this::closeMasterEnd);
        }
    }

    /** The client's process crashed. The master is notified soon or not at all. */
    void clientCrashed() {
        clientGone = true;
        toMaster.cut(faults.chance(0.5));
        if (faults.chance(0.7)) {
            SimulatedTime.Event unused = time.after(faults.between(1, 500), this::closeMasterEnd);
        }
    }

    /** The master's process crashed. The client is notified soon. */
    void masterCrashed() {
        masterGone = true;
        toClient.cut(faults.chance(0.5));
        SimulatedTime.Event unused = time.after(faults.between(1, 500), () -> notifyClient("connection reset"));
    }

    /** Whether both sides have closed it. */
    boolean isClosed() {
        return clientGone && masterGone;
    }

    private void notifyClient(String reason) {
        if (!clientGone) {
            clientGone = true;
            clientClosed.accept(reason);
            toMaster.carry(this::closeMasterEnd);
        }
    }

    private void closeMasterEnd() {
        if (end != null && !masterGone) {
            masterGone = true;
            try {
                end.close();
            } catch (Exception e) {
                throw new AssertionError("closing the master's end failed", e);
            }
        }
    }
}
