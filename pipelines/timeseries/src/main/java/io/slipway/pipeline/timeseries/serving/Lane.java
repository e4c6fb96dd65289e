package io.slipway.pipeline.timeseries.serving;

import java.util.concurrent.Semaphore;

/** Limits how many requests of one kind run and wait, so that they cannot hold up other kinds. Thread-safe. */
final class Lane {
    private final Semaphore admitted;
    private final Semaphore running;

    Lane(int maxRunning, int maxWaiting) {
        admitted = new Semaphore(maxRunning + maxWaiting);
        running = new Semaphore(maxRunning, true);
    }

    /** Waits for a turn, which {@link #leave} ends. Returns false at once if too many requests wait. */
    boolean enter() {
        if (!admitted.tryAcquire()) {
            return false;
        }
        running.acquireUninterruptibly();
        return true;
    }

    void leave() {
        running.release();
        admitted.release();
    }
}
