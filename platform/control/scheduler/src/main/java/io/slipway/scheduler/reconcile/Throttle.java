package io.slipway.scheduler.reconcile;

import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;

/**
 * Runs work that covers the whole state once for many events. It starts soon after the first request, and uses at most
 * a fifth of the loop's time. On the loop.
 */
public final class Throttle {
    /** The pause after the work, as a multiple of its duration. */
    static final int REST = 4;

    /** The longest pause, which limits how old the readers' state can be. */
    static final Duration LONGEST = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Runnable work;
    private long notBefore;
    private boolean asked;

    /** @param work runs on the loop */
    public Throttle(EventLoop loop, Runnable work) {
        this.loop = loop;
        this.work = work;
        this.notBefore = loop.clock().nanoTime();
    }

    /** Requests the work. It runs once for all requests before its start. */
    public void soon() {
        if (!asked) {
            asked = true;
            long rest = notBefore - loop.clock().nanoTime();
            EventLoop.Timer unused = loop.schedule(Duration.ofNanos(Math.max(0, rest)), this::work);
        }
    }

    private void work() {
        asked = false;
        long begin = loop.clock().nanoTime();
        try {
            work.run();
        } finally {
            long end = loop.clock().nanoTime();
            notBefore = end + Math.min(LONGEST.toNanos(), REST * (end - begin));
        }
    }
}
