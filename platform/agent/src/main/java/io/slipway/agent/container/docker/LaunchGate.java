package io.slipway.agent.container.docker;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Limits how many containers an engine starts at a time. On an overloaded node several starts would all time out and be
 * tried again for ever, so after a slow one they run alone. Thread-safe.
 */
final class LaunchGate {
    /** With more at a time an engine is no faster. */
    static final int AT_ONCE = 4;

    static final Duration SLOW = Duration.ofSeconds(30);

    private final Clock clock;
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore places = new Semaphore(AT_ONCE);
    private volatile boolean slow;

    LaunchGate(Clock clock) {
        this.clock = clock;
    }

    /** Waits for its turn, and then runs the launch. */
    void run(Runnable launch) {
        turn.acquireUninterruptibly();
        places.acquireUninterruptibly();
        int further = slow ? AT_ONCE - 1 : 0;
        places.acquireUninterruptibly(further);
        turn.release();
        long start = clock.nanoTime();
        try {
            launch.run();
        } finally {
            slow = clock.nanoTime() - start > SLOW.toNanos();
            places.release(1 + further);
        }
    }
}
