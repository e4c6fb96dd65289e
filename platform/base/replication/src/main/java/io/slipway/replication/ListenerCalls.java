package io.slipway.replication;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Calls a {@link LogListener} on its loop, in the order in which calls were added. For implementations of {@link
 * ReplicatedLog}.
 *
 * <p>Calls are scheduled as timers and do not use the loop's mailbox: a component that is flooded with requests still
 * gets its commits, and gets them before new requests. The queue is limited by the number of appends in flight.
 * Thread-safe.
 */
public final class ListenerCalls {
    private final LogListener listener;
    private final Consumer<Throwable> onFailure;
    private final ArrayDeque<Runnable> calls = new ArrayDeque<>();
    private boolean armed;
    private boolean stopped;
    private boolean broken;

    /** @param onFailure gets, on the loop, what the listener threw; the listener is not called again */
    public ListenerCalls(LogListener listener, Consumer<Throwable> onFailure) {
        this.listener = listener;
        this.onFailure = onFailure;
    }

    /** Calls the listener, unless it has thrown before. */
    public void call(Consumer<LogListener> call) {
        add(() -> {
            if (!broken) {
                call.accept(listener);
            }
        });
    }

    /** Runs {@code call}, which completes an append and does not throw. */
    public void complete(Runnable call) {
        add(call);
    }

    /** Drops all waiting calls and ignores new ones. */
    public synchronized void stop() {
        stopped = true;
        calls.clear();
    }

    private synchronized void add(Runnable call) {
        if (stopped) {
            return;
        }
        calls.add(call);
        if (!armed) {
            armed = true;
            var unused = listener.loop().schedule(Duration.ZERO, this::run);
        }
    }

    private void run() {
        while (true) {
            Runnable call;
            synchronized (this) {
                call = calls.poll();
                if (call == null) {
                    armed = false;
                    return;
                }
            }
            try {
                call.run();
            } catch (RuntimeException | Error e) {
                broken = true;
                onFailure.accept(e);
            }
        }
    }
}
