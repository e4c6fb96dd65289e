package io.slipway.scheduler;

import io.slipway.marathonapi.ApiEvent;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Holds events back until readers have the state that they announce. Marathon-LB lists the apps when it gets an event,
 * and keeps that list until the next one. On the scheduler's loop.
 */
final class HeldEvents implements Consumer<ApiEvent> {
    /** Earlier ones go ahead, so that a large deployment does not end in one burst that overruns the listeners. */
    private static final int HELD_MAX = 200;

    private final Consumer<ApiEvent> listeners;
    private final Runnable publishSoon;
    private final ArrayDeque<ApiEvent> held = new ArrayDeque<>();

    /** @param publishSoon leads to {@link #release} */
    HeldEvents(Consumer<ApiEvent> listeners, Runnable publishSoon) {
        this.listeners = listeners;
        this.publishSoon = publishSoon;
    }

    @Override
    public void accept(ApiEvent event) {
        if (held.isEmpty()) {
            publishSoon.run();
        } else if (held.size() == HELD_MAX) {
            listeners.accept(held.remove());
        }
        held.add(event);
    }

    /** Readers have the state of all events so far, or will get no newer one. */
    void release() {
        while (!held.isEmpty()) {
            listeners.accept(held.remove());
        }
    }
}
