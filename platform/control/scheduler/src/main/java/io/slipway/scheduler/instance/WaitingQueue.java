package io.slipway.scheduler.instance;

import org.jspecify.annotations.Nullable;

/** The instances that wait for an offer, longest first. Invalid after an instance has changed. */
public interface WaitingQueue {
    /** The next instance; null at the end. */
    @Nullable
    Instance next();

    /** Skips the other instances of the app whose instance was returned last. */
    void dropApp();
}
