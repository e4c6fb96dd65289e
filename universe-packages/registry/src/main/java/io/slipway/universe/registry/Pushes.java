package io.slipway.universe.registry;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps pushes and cleaning apart. Distribution's garbage collection deletes each layer that no manifest names yet, so
 * it must neither overlap a request of a push nor fall between two of them. Thread-safe.
 */
final class Pushes {
    private final Clock clock;
    private CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);
    private int requests;
    private long lastNanos;

    Pushes(Clock clock) {
        this.clock = clock;
        this.lastNanos = clock.nanoTime(); // a push may have begun with the previous process
    }

    /** Notes a request of a push, and completes when it may {@link #begin}. */
    synchronized CompletableFuture<Boolean> arrive() {
        lastNanos = clock.nanoTime();
        return open;
    }

    /** Returns false while pushes are held. Otherwise {@link #end} has to follow. */
    synchronized boolean begin() {
        if (!open.isDone()) {
            return false;
        }
        requests++;
        return true;
    }

    synchronized void end() {
        requests--;
        lastNanos = clock.nanoTime();
    }

    /** Holds all further requests, if there has been none for so long. Returns whether it does. */
    synchronized boolean holdIfQuiet(Duration quiet) {
        if (!open.isDone() || requests > 0 || clock.nanoTime() - lastNanos < quiet.toNanos()) {
            return false;
        }
        open = new CompletableFuture<>();
        return true;
    }

    void resume() {
        CompletableFuture<Boolean> held;
        synchronized (this) {
            held = open;
            lastNanos = clock.nanoTime(); // the next run must not overtake those that have waited
        }
        held.complete(true);
    }
}
