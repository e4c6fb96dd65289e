package io.slipway.http.jetty;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the total size of request bodies in memory. Thread-safe. */
final class BodyBudget {
    private final long most;
    private final AtomicLong taken = new AtomicLong();

    BodyBudget(long most) {
        this.most = most;
    }

    /** Reserves {@code bytes}; returns false, and reserves nothing, if that would exceed the limit. */
    boolean take(long bytes) {
        if (taken.addAndGet(bytes) <= most) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    void release(long bytes) {
        taken.addAndGet(-bytes);
    }
}
