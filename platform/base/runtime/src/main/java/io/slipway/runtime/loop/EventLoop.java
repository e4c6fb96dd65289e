package io.slipway.runtime.loop;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * An event loop: one thread with a bounded mailbox. Tasks run one after the other, in order; timers run in between.
 * Tasks must not block. Thread-safe.
 */
public interface EventLoop extends Executor {
    /**
     * Queues {@code task}. If it throws, the exception is logged and the loop continues.
     *
     * @throws RejectedExecutionException if the mailbox is full or the loop is closed
     */
    @Override
    void execute(Runnable task);

    /** Runs {@code task} on this loop after {@code delay}, never earlier. Dropped if the loop is closed before. */
    Timer schedule(Duration delay, Runnable task);

    /** Whether the caller runs on this loop. */
    boolean inLoop();

    /** The clock for this loop's timers. */
    Clock clock();

    /** Runs {@code task} every {@code period}, first after one period, until the timer is cancelled. */
    default Timer every(Duration period, Runnable task) {
        return new Repeating(this, period, task);
    }

    /** A pending task. */
    interface Timer {
        /** Prevents the task from starting; no effect if it has already run. */
        void cancel();
    }
}
