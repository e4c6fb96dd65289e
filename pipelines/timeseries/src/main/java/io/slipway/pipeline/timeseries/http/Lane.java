package io.slipway.pipeline.timeseries.http;

import java.util.ArrayDeque;
import java.util.Deque;

/** Limits how many requests of one kind run and wait. They run in the order of their arrival. Thread-safe. */
final class Lane {
    private static final long CHECK_MS = 100;

    private final Deque<Thread> waiting = new ArrayDeque<>();
    private final int maxWaiting;
    private int free;

    Lane(int maxRunning, int maxWaiting) {
        this.free = maxRunning;
        this.maxWaiting = maxWaiting;
    }

    /** Takes a turn if that needs no waiting. */
    synchronized boolean tryEnter() {
        if (free == 0 || !waiting.isEmpty()) {
            return false;
        }
        free--;
        return true;
    }

    /**
     * Waits for a turn, which {@link #leave} ends. Returns false if too many requests wait, or the server stops.
     *
     * @param check called now and then; throws to give up
     */
    synchronized boolean enter(Runnable check) {
        if (waiting.size() >= maxWaiting + free) {
            return false;
        }
        Thread own = Thread.currentThread();
        waiting.add(own);
        try {
            while (free == 0 || !own.equals(waiting.peek())) {
                wait(CHECK_MS);
                check.run();
            }
            free--;
            return true;
        } catch (InterruptedException e) {
            own.interrupt();
            return false;
        } finally {
            waiting.remove(own);
            if (free > 0) {
                notifyAll();
            }
        }
    }

    synchronized void leave() {
        free++;
        notifyAll();
    }

    synchronized int waiting() {
        return waiting.size();
    }
}
