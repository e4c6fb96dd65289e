package io.slipway.runtime.testing;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A simulated clock with a queue of future events. All its loops run on the caller's thread. Not thread-safe. */
public final class SimulatedTime implements Clock {
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nanos;
    private long sequence;

    /** Creates a loop that runs when this time advances. */
    public SimulatedLoop newLoop(String name) {
        return newLoop(name, ClockError.EXACT);
    }

    /** Creates a loop on a machine with an inexact clock. */
    public SimulatedLoop newLoop(String name, ClockError watch) {
        return new SimulatedLoop(name, this, watch);
    }

    @Override
    public Instant now() {
        return ORIGIN.plusMillis(nanos / 1_000_000);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    /** Queues {@code action} to run after {@code delay}. */
    public Event after(Duration delay, Runnable action) {
        Event event = new Event(nanos + Math.max(0, delay.toNanos()), sequence++, action);
        events.add(event);
        return event;
    }

    /** Drops a queued event. */
    public void cancel(Event event) {
        event.over = true;
    }

    /** Runs the earliest event and moves the clock to it. Returns false if there is none. */
    public boolean step() {
        Event event = next();
        if (event == null) {
            return false;
        }
        events.remove();
        event.over = true;
        nanos = Math.max(nanos, event.dueNanos);
        event.action.run();
        return true;
    }

    /** Runs everything that is due now, including new events, without moving the clock. */
    public void settle() {
        advance(Duration.ZERO);
    }

    /** Moves the clock by {@code duration} and runs all events until then. */
    public void advance(Duration duration) {
        long until = nanos + duration.toNanos();
        for (Event next = next(); next != null && next.dueNanos <= until; next = next()) {
            step();
        }
        nanos = until;
    }

    /**
     * Runs events until {@code condition} is true.
     *
     * @throws AssertionError if it is still false after {@code limit} of simulated time
     */
    public void until(BooleanSupplier condition, Duration limit) {
        long end = nanos + limit.toNanos();
        while (!condition.getAsBoolean()) {
            Event next = next();
            if (next == null || next.dueNanos > end) {
                throw new AssertionError("condition not met within " + limit + " of simulated time");
            }
            step();
        }
    }

    /**
     * The first event that was not cancelled. Cancelled ones stay until their turn, because removing them from the
     * queue is slow.
     */
    private @Nullable Event next() {
        Event first = events.peek();
        while (first != null && first.over) {
            events.remove();
            first = events.peek();
        }
        return first;
    }

    /** An event in the queue. */
    public static final class Event implements Comparable<Event> {
        private final long dueNanos;
        /** Orders events with the same time. */
        private final long sequence;

        private final Runnable action;
        private boolean over;

        private Event(long dueNanos, long sequence, Runnable action) {
            this.dueNanos = dueNanos;
            this.sequence = sequence;
            this.action = action;
        }

        @Override
        public int compareTo(Event other) {
            int byDue = Long.compare(dueNanos, other.dueNanos);
            return byDue != 0 ? byDue : Long.compare(sequence, other.sequence);
        }
    }
}
